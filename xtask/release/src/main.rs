//! The steps of a release that need libraries. Each works on files that `xtask` names.

mod archive;
mod chunks;
mod function_order;
mod import_names;

use std::error::Error;
use std::fs;
use std::io::Write as _;
use std::path::Path;
use std::process::ExitCode;

use flate2::Compression;
use flate2::write::GzEncoder;

type Outcome = Result<(), Box<dyn Error>>;

const USAGE: &str = "expected one of
  split MODULE MAIN FOLDER    cuts a module into its main part and a folder of chunks
  sort FOLDER                 sorts the functions of its modules, and drops their custom sections
  pack FOLDER                 does the same, shortens the names of imports, and joins the small modules
  sizes FOLDER FILE...        prints the size of each file after gzip
  zip ARCHIVE FOLDER FILE...  writes an archive of these files";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let result = match Vec::from_iter(arguments.iter().map(String::as_str))[..] {
        ["split", module, main, folder] => {
            chunks::split(module.as_ref(), main.as_ref(), folder.as_ref())
        }
        ["sort", folder] => sort(folder.as_ref()),
        ["pack", folder] => pack(folder.as_ref()),
        ["sizes", folder, ref files @ ..] => sizes(folder.as_ref(), files),
        ["zip", archive, folder, ref files @ ..] => {
            archive::write(archive.as_ref(), folder.as_ref(), files)
        }
        _ => Err(USAGE.into()),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::FAILURE
        }
    }
}

fn sort(folder: &Path) -> Outcome {
    for module in chunks::modules(folder)? {
        let path = folder.join(module);
        fs::write(&path, function_order::sorted(&fs::read(&path)?)?)?;
    }
    Ok(())
}

fn pack(folder: &Path) -> Outcome {
    let [module, bindings] = ["lockscope_bg.wasm", "lockscope.js"].map(|name| folder.join(name));
    let short = import_names::shortened(&fs::read(&module)?, fs::read_to_string(&bindings)?)?;
    fs::write(module, short.0)?;
    fs::write(bindings, short.1)?;
    sort(folder)?;
    chunks::pack_small(folder)
}

fn sizes(folder: &Path, files: &[&str]) -> Outcome {
    for file in files {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::best());
        encoder.write_all(&fs::read(folder.join(file))?)?;
        println!("{}", encoder.finish()?.len());
    }
    Ok(())
}
