//! Where the code of hatui is, for the tests that read it.

use std::path::{Path, PathBuf};

/// The folders of the program and of each crate in `crates`.
pub(crate) fn packages() -> Vec<PathBuf> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut packages = vec![root.to_owned()];
    for entry in root.join("crates").read_dir().unwrap() {
        packages.push(entry.unwrap().path());
    }
    packages
}

/// The `src` of each of these packages.
pub(crate) fn source_folders() -> Vec<PathBuf> {
    packages().iter().map(|package| package.join("src")).collect()
}

/// The `src` that has this layer.
pub(crate) fn source_folder_of(layer: &str) -> PathBuf {
    let has_layer = |src: &PathBuf| {
        src.ends_with(format!("crates/{layer}/src"))
            || (!has_one_layer(src) && (src.join(layer).is_dir() || src.join(layer).with_extension("rs").is_file()))
    };
    source_folders().into_iter().find(has_layer).unwrap_or_else(|| panic!("there is no layer {layer}"))
}

/// Whether a `src` is itself a layer, and has no folder for it.
pub(crate) fn has_one_layer(src: &Path) -> bool {
    ["history", "provision", "sim"].iter().any(|name| src.ends_with(format!("crates/{name}/src")))
}

/// The folder with the files of a layer. One with a single file has none.
pub(crate) fn layer_folder(layer: &str) -> PathBuf {
    let src = source_folder_of(layer);
    if has_one_layer(&src) { src } else { src.join(layer) }
}
