//! The layout that all pages share: metadata, navigation and search.

use maud::{DOCTYPE, Markup, PreEscaped, html};

/// The content security policy. It makes the browser block any request that could leak the user's
/// log.
const POLICY: &str = "default-src 'none'; style-src 'self' file: 'unsafe-inline'; img-src data:; worker-src blob:; \
                      script-src 'self' file: blob: 'unsafe-inline' 'wasm-unsafe-eval'; base-uri 'none'; form-action 'self' file:";

const ICON: &str = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'%3E%3Crect width='16' \
                    height='16' rx='4' fill='%231f5fbf'/%3E%3Cpath d='M5 5l3 3-3 3M9 11h3' fill='none' stroke='%23fff' \
                    stroke-width='1.6'/%3E%3C/svg%3E";

/// A page. `up` is its relative path to the site's root: "" for the start page, `../../` for a
/// code's page.
pub(crate) struct Page<'a> {
    pub(crate) title: &'a str,
    /// The description for search engines.
    pub(crate) about: &'a str,
    pub(crate) up: &'a str,
}

impl Page<'_> {
    /// Returns the complete HTML document.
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
                    a.skip href="#content" { "Skip to content" }
                    header {
                        a.home href={ (up) "index.html" } { "derrno" }
                        @if !up.is_empty() {
                            form action={ (up) "index.html" } role="search" {
                                input type="search" name="q" aria-label="Log line, name or number" placeholder="Line, name or number" autocomplete="off" spellcheck="false";
                            }
                        }
                        nav aria-label="Site" {
                            a href={ (up) "index.html#systems" } { "Systems" }
                            a href={ (up) "index.html#kinds" } { "Kinds" }
                            a href={ (up) "book/index.html" } { "Book" }
                        }
                    }
                    main #content { (content) }
                }
            }
        };
        page.into_string()
    }
}

/// Returns a relative link to a page. It includes `index.html` so that the site works without a
/// server.
pub(crate) fn link(up: &str, page: &str) -> String {
    match page.split_once('#') {
        Some((page, place)) => format!("{up}{page}/index.html#{place}"),
        None => format!("{up}{page}/index.html"),
    }
}
