use std::io::Write as _;

use hatui_test_harness::TempFolder;

use super::*;

const CIB: &[u8] = b"<cib epoch='1'><configuration/></cib>";

fn packed(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast()));
    for (name, content) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(content.len() as u64);
        archive.append_data(&mut header, name, *content).unwrap();
    }
    archive.into_inner().unwrap().finish().unwrap()
}

#[test]
fn what_comes_before_a_limit_or_damage_is_read_and_the_rest_is_named() {
    let limits = ArchiveLimits { unpacked_bytes: 200_000, entries: 10, layers: 4 };
    let with = |more: &[(&str, &[u8])]| packed(&[&[("r/a/cib.xml", CIB)], more].concat());
    let nested = (0..3).fold(with(&[]), |inner, _| packed(&[("in.tar.gz", &inner)]));
    let mut cut = with(&[]);
    cut.truncate(cut.len() - 4);
    let folder = TempFolder::new("archive");
    let path = folder.join("archive");
    for (archive, gap) in [
        (with(&[("r/zeros", &vec![0; 300_000])]), "too large when unpacked"),
        (with(&[("r/empty", &[][..]); 11]), "more than 10 entries"),
        (with(&[("r/in.tar.gz", &nested)]), "more than 4 layers"),
        (with(&[(&"n".repeat(100_000), &[])]), "header of an entry is too large"),
        (with(&[("r/a/pengine/pe-input-1.bz2", b"BZh9 no")]), "pe-input-1.bz2 is not read"),
        (
            with(&[("r/b/cib.xml", b"<cib><configuration><nvpair name='passwd' value='hunter2'")]),
            "b/cib.xml has a CIB that is cut off",
        ),
        (cut, "is not read to its end"),
    ] {
        File::create(&path).unwrap().write_all(&archive).unwrap();
        let records = read_within(core::slice::from_ref(&path), limits, Stamp::from_secs(0), &mut drop).unwrap();
        let gaps = format!("{:?}", records.gaps());
        assert!(records.cib_count() == 1 && gaps.contains(gap) && !gaps.contains("hunter2"), "{gap}: {gaps}");
    }
}
