//! Writes the zip of a release.

use std::error::Error;
use std::fs::{self, File};
use std::io::Write as _;
use std::path::Path;

use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// Writes these files of a folder into `NAME.zip`, which unpacks into the folder `NAME`.
pub fn write(archive: &Path, folder: &Path, files: &[&str]) -> Result<(), Box<dyn Error>> {
    let name = archive.file_stem().unwrap_or_default().display();
    let mut zip = ZipWriter::new(File::create(archive)?);
    for file in files {
        let mode = if *file == "lockscope" { 0o755 } else { 0o644 };
        let options = SimpleFileOptions::default().unix_permissions(mode);
        zip.start_file(format!("{name}/{file}"), options)?;
        zip.write_all(&fs::read(folder.join(file))?)?;
    }
    zip.finish()?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use super::*;

    #[test]
    fn a_zip_unpacks_into_one_folder_with_a_program_that_runs() {
        let folder = std::env::temp_dir().join(format!("lockscope-zip-{}", std::process::id()));
        fs::create_dir_all(folder.join("docs")).unwrap();
        let files = [("docs/a.md", "words", 0o644), ("lockscope", "code", 0o755)];
        for (file, text, _) in files {
            fs::write(folder.join(file), text).unwrap();
        }
        let path = folder.join("name-0.2.zip");
        write(&path, &folder, &files.map(|(file, ..)| file)).unwrap();
        let mut zip = zip::ZipArchive::new(File::open(&path).unwrap()).unwrap();
        for (file, text, mode) in files {
            let mut entry = zip.by_name(&format!("name-0.2/{file}")).unwrap();
            let mut read = String::new();
            entry.read_to_string(&mut read).unwrap();
            assert_eq!((read.as_str(), entry.unix_mode().unwrap() & 0o777), (text, mode));
        }
        fs::remove_dir_all(folder).unwrap();
    }
}
