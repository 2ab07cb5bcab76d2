//! The command-line argument parser: `--name VALUE`, `--name=VALUE` and positional arguments.

/// A command's arguments, split into options and positional arguments.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Args<'a> {
    /// The positional arguments, in order.
    pub plain: Vec<&'a str>,
    options: Vec<(&'a str, &'a str)>,
}

impl<'a> Args<'a> {
    /// Parses arguments. `known` lists the options that take a value, with their dashes.
    ///
    /// # Errors
    /// Returns a message if an option is unknown or has no value.
    pub fn parse(arguments: &[&'a str], known: &[&str]) -> Result<Args<'a>, String> {
        let mut args = Args::default();
        let mut rest = arguments.iter().copied();
        while let Some(argument) = rest.next() {
            // Word processors turn two hyphens into a dash.
            if let Some(name) = argument.strip_prefix(['–', '—']) {
                return Err(format!(
                    "Found `{argument}`, expected `--{name}` with two plain hyphens."
                ));
            }
            if !argument.starts_with('-') || argument == "-" {
                args.plain.push(argument);
                continue;
            }
            let (name, value) = match argument.split_once('=') {
                Some((name, value)) => (name, Some(value)),
                None => (argument, None),
            };
            if !known.contains(&name) {
                let known = lockscope_core::sim::instead(name, "options", known.iter().copied());
                return Err(format!("There is no option `{name}` here{known}"));
            }
            let value = value.or_else(|| rest.next());
            args.options.push((name, value.ok_or(format!("`{name}` needs a value after it."))?));
        }
        Ok(args)
    }

    /// The value of an option that may appear at most once.
    ///
    /// # Errors
    /// Returns a message if the option is repeated.
    pub fn one(&self, name: &str) -> Result<Option<&'a str>, String> {
        let mut values = self.all(name);
        let first = values.next();
        match values.next() {
            None => Ok(first),
            Some(_) => Err(format!("`{name}` appears twice.")),
        }
    }

    /// All values of an option, in order.
    pub fn all(&self, name: &str) -> impl Iterator<Item = &'a str> {
        self.options.iter().filter(move |o| o.0 == name).map(|o| o.1)
    }
}
