//! `--elf`: finds the ELF file that belongs to an image ID.

use std::collections::{BTreeSet, HashMap};
use std::fs::File;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::rc::Rc;

use object::{Object, ObjectKind};
use sha2::{Digest, Sha256};
use walkdir::WalkDir;

use super::elf::Elf;
use super::read_image;
use crate::show::Failure;

/// A hostile log can name any number of images, and each of them gets a warning.
const MAX_WARNINGS: usize = 20;

/// An ELF file. A directory may hold every release, so a file stays in memory only if it is used.
struct Candidate {
    path: PathBuf,
    /// The hash whose first four bytes are the image ID.
    hash: Vec<u8>,
    has_lines: bool,
}

/// The ELF files that the user supplied.
#[derive(Default)]
pub(super) struct Images {
    is_given: bool,
    candidates: HashMap<u32, Vec<Candidate>>,
    loaded: HashMap<u32, Rc<Elf>>,
    /// With `--assume-elf`, the file for records whose image is unknown.
    assumed: Option<Rc<Elf>>,
    pub(super) warnings: BTreeSet<String>,
}

impl Images {
    /// Indexes the given files, and the executable ELF files in the given directories.
    pub(super) fn open(paths: &[PathBuf], assume: bool) -> Result<Images, Failure> {
        let mut images = Images {
            is_given: !paths.is_empty(),
            ..Images::default()
        };
        for path in paths {
            let failed = |error| Failure::Io(path.display().to_string(), error);
            if assume {
                if paths.len() > 1 || path.is_dir() {
                    return Err(Failure::Usage(
                        "--assume-elf needs exactly one ELF file".to_owned(),
                    ));
                }
                images.assumed = Some(images.load(path, None).map_err(failed)?);
            }
            if path.is_dir() {
                images.add_directory(path).map_err(failed)?;
            } else if !images.add_file(path).map_err(failed)? {
                return Err(failed(io::Error::other("not an executable ELF file")));
            }
        }
        Ok(images)
    }

    fn add_directory(&mut self, directory: &Path) -> io::Result<()> {
        let mut is_empty = true;
        for entry in WalkDir::new(directory).sort_by_file_name() {
            let path = entry?.into_path();
            if path.is_file() {
                match self.add_file(&path) {
                    Ok(is_added) => is_empty &= !is_added,
                    Err(error) => self.warn(format!("{}: {error}", path.display())),
                }
            }
        }
        if is_empty {
            return Err(io::Error::other("the directory has no executable ELF file"));
        }
        Ok(())
    }

    /// Returns `false` if the file is not an executable ELF file.
    fn add_file(&mut self, path: &Path) -> io::Result<bool> {
        let (mut input, mut magic) = (File::open(path)?, [0; 4]);
        if input.read_exact(&mut magic).is_err() || magic != object::elf::ELFMAG {
            return Ok(false);
        }
        let bytes = read_image(magic.chain(input))?;
        let file = parse(&bytes)?;
        if file.kind() == ObjectKind::Relocatable {
            return Ok(false);
        }
        for hash in hashes(&file, &bytes) {
            if let Some(id) = hash.first_chunk().copied().map(u32::from_le_bytes) {
                self.candidates.entry(id).or_default().push(Candidate {
                    path: path.to_owned(),
                    hash,
                    has_lines: file.section_by_name(".debug_line").is_some(),
                });
            }
        }
        Ok(true)
    }

    fn load(&mut self, path: &Path, hash: Option<&Vec<u8>>) -> io::Result<Rc<Elf>> {
        let bytes = &*read_image(File::open(path)?)?.leak();
        let file = parse(bytes)?;
        if hash.is_some_and(|hash| !hashes(&file, bytes).contains(hash)) {
            return Err(io::Error::other(
                "the file changed while derrno was running",
            ));
        }
        let name = path.display().to_string();
        let tables = derrno_codes::custom::read_elf(&name, bytes).unwrap_or_else(|invalid| {
            self.warn(invalid.to_string());
            Vec::new()
        });
        let elf = Elf::new(file, tables, |warning| {
            self.warn(format!("{name}: {warning}"))
        });
        Ok(Rc::new(elf))
    }

    fn warn(&mut self, warning: String) {
        if self.warnings.len() < MAX_WARNINGS {
            self.warnings.insert(warning);
        }
    }

    /// Returns the ELF file for an image ID, which is `None` if the log does not state it.
    pub(super) fn select(&mut self, image: Option<u32>) -> Option<Rc<Elf>> {
        if !self.is_given {
            return None;
        }
        let Some(image) = image else {
            let remedy = match self.assumed {
                Some(_) => "what is marked `?` is right only if the device ran this ELF file",
                None => "use --assume-elf if you know that the device ran this ELF file",
            };
            self.warn(format!(
                "the log has no image ID for some records; {remedy}"
            ));
            return self.assumed.clone();
        };
        if let Some(candidates) = self.candidates.remove(&image) {
            // A stripped copy has the same build ID.
            let best = candidates.iter().max_by_key(|file| file.has_lines)?;
            let loaded = match candidates.iter().find(|other| other.hash != best.hash) {
                Some(other) => Err(io::Error::other(format!(
                    "{} has the same image ID; specify only one of them",
                    other.path.display()
                ))),
                None => self.load(&best.path, Some(&best.hash)),
            };
            match loaded {
                Ok(elf) => drop(self.loaded.insert(image, elf)),
                Err(error) => self.warn(format!("{}: {error}", best.path.display())),
            }
        }
        let elf = self.loaded.get(&image).cloned();
        if elf.is_none() {
            self.warn(format!(
                "some records come from other firmware; no ELF file matches image {}",
                image_text(image)
            ));
        }
        elf
    }
}

/// Formats an image ID like the start of the hash that `readelf -n` or `sha256sum` prints.
pub(super) fn image_text(image: u32) -> String {
    format!("{:08x}", image.swap_bytes())
}

fn parse(bytes: &[u8]) -> io::Result<object::File<'_>> {
    object::File::parse(bytes)
        .map_err(|error| io::Error::other(format!("not a valid ELF file: {error}")))
}

/// Returns the hashes by which firmware can identify a file: the GNU build ID, and the SHA-256 that
/// ESP-IDF writes into the application descriptor.
fn hashes(file: &object::File<'_>, bytes: &[u8]) -> Vec<Vec<u8>> {
    let mut hashes = Vec::from_iter(file.build_id().ok().flatten().map(<[u8]>::to_vec));
    if hashes.is_empty() || file.section_by_name(".flash.appdesc").is_some() {
        hashes.push(Sha256::digest(bytes).to_vec());
    }
    hashes
}
