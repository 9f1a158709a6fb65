//! What every page has: its head, the way back, the search.

use maud::{DOCTYPE, Markup, PreEscaped, html};

/// Nothing that a page does may ask anybody anything: the browser itself refuses.
const POLICY: &str = "default-src 'none'; style-src 'self' file: 'unsafe-inline'; img-src data:; worker-src blob:; \
                      script-src 'self' file: blob: 'unsafe-inline' 'wasm-unsafe-eval'; base-uri 'none'; form-action 'self' file:";

const ICON: &str = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Crect width='16' \
                    height='16' rx='4' fill='%231f5fbf'/%3E%3Cpath d='M5 5l3 3-3 3M9 11h3' fill='none' stroke='%23fff' \
                    stroke-width='1.6'/%3E%3C/svg%3E";

/// A page, and the way from it to the folder of the site: "" for the start, `../../` for a code.
pub(crate) struct Page<'a> {
    pub(crate) title: &'a str,
    /// What a search engine shows.
    pub(crate) about: &'a str,
    pub(crate) up: &'a str,
}

impl Page<'_> {
    /// The whole text of the page.
    pub(crate) fn with(&self, content: Markup) -> String {
        let Page { title, about, up } = self;
        let page = html! {
            (DOCTYPE)
            html lang="en" {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    meta http-equiv="Content-Security-Policy" content=(POLICY);
                    meta name="color-scheme" content="light dark";
                    meta name="description" content=(about);
                    title { (title) }
                    link rel="icon" href=(PreEscaped(ICON));
                    link rel="stylesheet" href={ (up) "site.css" };
                    script src={ (up) "site.js" } defer {}
                }
                body {
                    a.skip href="#content" { "To the content" }
                    header {
                        a.home href={ (up) "index.html" } { "derrno" }
                        @if !up.is_empty() {
                            form action={ (up) "index.html" } role="search" {
                                input type="search" name="q" aria-label="A line, a name or a number" placeholder="Line, name or number" autocomplete="off" spellcheck="false";
                            }
                        }
                        nav aria-label="Site" {
                            a href={ (up) "index.html#systems" } { "Systems" }
                            a href={ (up) "index.html#kinds" } { "Kinds" }
                        }
                    }
                    main #content { (content) }
                }
            }
        };
        page.into_string()
    }
}

/// A link to a page of the site, as it stands in a file: `index.html` is there for who opens the folder without a server.
pub(crate) fn link(up: &str, page: &str) -> String {
    match page.split_once('#') {
        Some((page, place)) => format!("{up}{page}/index.html#{place}"),
        None => format!("{up}{page}/index.html"),
    }
}
