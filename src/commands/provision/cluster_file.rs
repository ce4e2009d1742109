//! Reads the cluster file, and shows its mistakes in their places.

use std::path::{Path, PathBuf};

use crate::error::{UserError, UserErrorKind};
use crate::format::NewerFormat;
use crate::input::value::expand_home;
use crate::input::{self, Mistake, ReadError};
use crate::provision::completion::Answers;
use crate::provision::draft::Draft;
use crate::provision::spec::{Spec, SpecError};
use crate::provision::{Facts, refused_values};
use crate::runtime::user_file::{self, FileError};

/// The text of a cluster file.
pub(super) struct FileText {
    pub(super) path: PathBuf,
    pub(super) text: String,
    /// The kind of its errors.
    pub(super) kind: UserErrorKind,
}

impl FileText {
    pub(super) fn read(path: &Path) -> Result<Self, UserError> {
        let text = user_file::read_text(path).map_err(|FileError { cause, fix, is_missing }| {
            let fix = if is_missing { "write one with `hatui provision init`" } else { fix };
            UserError { cause, ..UserError::usage(format!("cannot read the cluster file {}", path.display()), fix) }
        })?;
        Ok(Self { path: path.to_owned(), text, kind: UserErrorKind::Usage })
    }

    /// Its values. `home`: for a `~` in the path of an image on this host.
    pub(super) fn draft(&self, home: Option<&Path>) -> Result<Draft, UserError> {
        let mut draft = Draft::read(&self.text).map_err(|error| match error {
            ReadError::Newer(newer) => self.error("cannot read the cluster file", newer.to_string(), NewerFormat::FIX),
            ReadError::Invalid(mistakes) => self.invalid(&mistakes),
        })?;
        let is_local = draft.nodes.iter().all(|node| node.libvirt.is_none());
        for machines in draft.machines.iter_mut().filter(|machines| is_local && machines.libvirt == "qemu:///system") {
            for path in machines.installer.iter_mut().chain([&mut machines.image]) {
                *path = expand_home(Path::new(path), home).display().to_string();
            }
        }
        Ok(draft)
    }

    pub(super) fn spec(&self, home: Option<&Path>) -> Result<Spec, UserError> {
        Spec::of(&self.draft(home)?).map_err(|errors| self.invalid_values(&errors))
    }

    /// Fails for the values that only a cluster that exists may have, unless it does.
    pub(super) fn check_values(&self, spec: &Spec, facts: &Facts) -> Result<(), UserError> {
        let errors = refused_values(spec, facts);
        if errors.is_empty() { Ok(()) } else { Err(self.invalid_values(&errors)) }
    }

    fn invalid_values(&self, errors: &[SpecError]) -> UserError {
        self.invalid(&self.locate(errors))
    }

    /// Takes it for the answers of a completion, and puts them into the description of the cluster.
    pub(super) fn answer(&self, draft: &mut Draft) -> Result<(), UserError> {
        let mistakes = match self.answers()?.put_into(draft) {
            Ok(()) => Spec::of(draft).err().unwrap_or_default(),
            Err(mistake) => vec![mistake],
        };
        if mistakes.is_empty() { Ok(()) } else { Err(self.invalid_answers(&self.locate(&mistakes))) }
    }

    pub(super) fn answers(&self) -> Result<Answers, UserError> {
        Answers::read(&self.text).map_err(|error| match error {
            ReadError::Newer(newer) => self.error("cannot read the answers in", newer.to_string(), NewerFormat::FIX),
            ReadError::Invalid(mistakes) => self.invalid_answers(&mistakes),
        })
    }

    fn invalid_answers(&self, mistakes: &[Mistake]) -> UserError {
        let cause = input::render(mistakes, &self.text, &self.path.display().to_string());
        self.error("invalid answers in", cause, "correct them; `hatui provision complete --help` lists the keys")
    }

    fn locate(&self, errors: &[SpecError]) -> Vec<Mistake> {
        // Each search reads the file again.
        let mistake =
            |(index, error): (usize, &SpecError)| error.located(if index < input::MAX_SHOWN { &self.text } else { "" });
        errors.iter().enumerate().map(mistake).collect()
    }

    fn invalid(&self, mistakes: &[Mistake]) -> UserError {
        let cause = input::render(mistakes, &self.text, &self.path.display().to_string());
        self.error("invalid cluster file", cause, "correct it; `hatui provision init -` prints an example")
    }

    fn error(&self, what: &str, cause: String, fix: &str) -> UserError {
        UserError { kind: self.kind, what: format!("{what} {}", self.path.display()), cause, hint: fix.to_owned() }
    }
}
