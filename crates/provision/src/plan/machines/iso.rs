//! A small ISO 9660 image: one folder with a few files.

/// The size of a sector.
const SECTOR: usize = 2048;

/// The sectors of the two path tables, of the folder, and of the first file.
const TABLES: [u32; 2] = [18, 19];
const FOLDER: u32 = 20;
const FILES: u32 = 21;

/// The image, at least `size` bytes long. Names in capitals: Linux shows `USER-DATA` as `user-data`.
pub(super) fn image(label: &str, files: &[(&str, Vec<u8>)], size: usize) -> Vec<u8> {
    let root = |name| record(&[name], FOLDER, SECTOR, true);
    let mut folder = [root(0), root(1)].concat();
    let mut next = FILES;
    for (name, content) in files {
        folder.extend(record(format!("{name}.;1").as_bytes(), next, content.len(), false));
        next += content.len().div_ceil(SECTOR) as u32;
    }
    let text = |text: &str, width: usize| format!("{text:width$}").into_bytes();
    let [little, big] = TABLES;
    let descriptor = [
        b"\x01CD001\x01\0".to_vec(),
        text("", 32),
        text(label, 32),
        vec![0; 8],
        both_endian_u32(next),
        vec![0; 32],
        [both_endian_u16(1), both_endian_u16(1), both_endian_u16(SECTOR as u16)].concat(),
        // The size of a path table.
        both_endian_u32(10),
        [little.to_le_bytes(), [0; 4], big.to_be_bytes(), [0; 4]].concat(),
        root(0),
        // Names of the publisher and the like, and four times that are not given.
        text("", 623),
        b"0000000000000000\0".repeat(4),
        vec![1],
    ];
    let table = |folder: [u8; 4], parent: [u8; 2]| [vec![1, 0], folder.to_vec(), parent.to_vec(), vec![0, 0]].concat();
    let parts = [
        vec![0; 16 * SECTOR],
        descriptor.concat(),
        b"\xffCD001\x01".to_vec(),
        table(FOLDER.to_le_bytes(), 1_u16.to_le_bytes()),
        table(FOLDER.to_be_bytes(), 1_u16.to_be_bytes()),
        folder,
    ];
    let mut image = Vec::new();
    for part in parts.iter().chain(files.iter().map(|(_, content)| content)) {
        image.extend_from_slice(part);
        image.resize(image.len().next_multiple_of(SECTOR), 0);
    }
    image.resize(image.len().max(size), 0);
    image
}

/// An entry of the folder.
fn record(name: &[u8], sector: u32, size: usize, is_folder: bool) -> Vec<u8> {
    // Records have an even length.
    let length = (33 + name.len()).next_multiple_of(2);
    let mut record = [
        vec![length as u8, 0],
        both_endian_u32(sector),
        both_endian_u32(size as u32),
        // 2026-01-01: equal content makes an equal image.
        vec![126, 1, 1, 0, 0, 0, 0],
        vec![if is_folder { 2 } else { 0 }, 0, 0],
        both_endian_u16(1),
        vec![name.len() as u8],
        name.to_vec(),
    ]
    .concat();
    record.resize(length, 0);
    record
}

/// A number in both byte orders.
fn both_endian_u32(value: u32) -> Vec<u8> {
    [value.to_le_bytes(), value.to_be_bytes()].concat()
}

fn both_endian_u16(value: u16) -> Vec<u8> {
    [value.to_le_bytes(), value.to_be_bytes()].concat()
}
