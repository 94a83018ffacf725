//! A program that uses the `site_gen` library as the manual of 0.10.0 shows.

use site_gen::{BuildOptions, BuildReport, DemoMode, Diagnostic, Error, Progress, Severity, Silent};
use whole_site_tests::Project;

#[test]
fn a_program_builds_a_site_and_reads_its_diagnostics() {
    let root = Project::of(&[("site.toml", ""), ("content/README.md", "# Home\n\n[Gone](gone.md)\n")]);
    let mut options = BuildOptions::new(root.join("site.toml"));
    options.demos = DemoMode::None;
    options.cache = Some(root.join("cache"));

    let progress: &dyn Progress = &Silent;
    let result: Result<BuildReport, Error> = site_gen::build(&options, progress);
    let report = result.unwrap();
    assert!(root.read("dist/index.html").contains("Home"));
    assert!(!report.failed(options.strict) && report.failed(true));

    let [diagnostic]: &[Diagnostic] = &report.diagnostics else { panic!("{report:#?}") };
    assert_eq!((diagnostic.rule, diagnostic.severity), ("dead-link", Severity::Warning));
    assert_eq!(diagnostic.place.as_ref().unwrap().line, 3);
}
