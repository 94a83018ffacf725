//! The build: discover → load → parse → link → check → render → index → write.

mod build_record;
mod builder;
pub(crate) mod demo_list;
pub(crate) mod discover;
pub(crate) mod renew;
mod report;
mod stages;
pub(crate) mod template_copy;

pub use builder::{Builder, generate};
pub use report::{BuildReport, Generated, Made};

use self::build_record::Record;
use self::discover::discover;
use self::stages::{Checked, Inputs};
use crate::base::output::{self, Staged};
use crate::demos::packs::{Loader, Purpose};
use crate::site::cache::Cache;
use crate::{BuildOptions, Error, Progress};

/// Generates the site and, unless it has errors, replaces the output folder in one step. Does nothing if no input has changed.
///
/// # Errors
/// If the environment is broken, or the output folder was not made by `site-gen`. Problems of the content are in the report.
pub fn build(options: &BuildOptions, progress: &dyn Progress) -> Result<BuildReport, Error> {
    let out = options.out_dir();
    let found = discover(options)?;
    output::refuse_foreign(&out, &[found.folders.content.clone(), options.config.clone()])?;
    let inputs = stages::load(found, &mut Loader::new(Purpose::Build), options, progress)?;

    let mut cache = Cache::default();
    let (mut record, ()) = rayon::join(|| Record::of(options, &inputs), || cache.open(options));
    if let Some(unchanged) = record.as_ref().and_then(|record| record.unchanged_report(&out)) {
        return Ok(unchanged);
    }

    let mut checked = prepare(inputs, options, progress, &cache)?;
    let staged = Staged::begin(&out, record.as_mut().map(Record::take_files).unwrap_or_default())?;
    let mut report = stages::render(&mut checked, options, progress, &cache, &staged);
    if !report.failed(options.strict) {
        stages::index(&checked, progress, &cache, &staged);
        stages::write(checked, staged, cache, record, &mut report, progress)?;
    }
    Ok(report)
}

/// The stages from the text of the pages to a site that is ready to be rendered.
fn prepare(
    inputs: Inputs,
    options: &BuildOptions,
    progress: &dyn Progress,
    cache: &Cache,
) -> Result<Checked, Error> {
    let parsed = stages::parse(inputs, progress, cache);
    let linked = stages::link(parsed, progress);
    stages::check(linked, options, progress, cache)
}
