//! Checksums, in the form that the nodes' tools print.

use sha2::{Digest as _, Sha256};

/// The 64 hexadecimal digits that `sha256sum` prints.
pub fn sha256_hex(content: impl AsRef<[u8]>) -> String {
    let digits: Vec<String> = Sha256::digest(content).iter().map(|byte| format!("{byte:02x}")).collect();
    digits.concat()
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_sum_is_that_of_sha256sum() {
        assert_eq!(super::sha256_hex("abc"), "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
    }
}
