//! Tests how the demo engine responds to the operations that `site-gen` calls on a pack at build time.

use demos::demos::{REGISTRY, find};
use demos::figure::Value;
use demos::pack::provider::{self, Manifest, Message, Migration, Request, Validation};
use demos::pack::{respond, wire};
use demos::player::Preview;

fn call<T: Message>(operation: &str, request: &Request) -> T {
    let response =
        respond(REGISTRY, &wire::encode(&[vec![operation.to_owned()], request.to_fields()].concat()));
    let fields = wire::decode(&response).unwrap();
    assert_eq!(fields[0], "ok", "{fields:?}");
    T::from_fields(&fields[1..]).unwrap()
}

#[test]
fn every_built_in_manifest_survives_the_encoding() {
    let native: Vec<_> = REGISTRY.iter().copied().map(provider::manifest).collect();
    assert_eq!(call::<Vec<Manifest>>("manifest", &Request::default()), native);
}

#[test]
fn a_request_is_encoded_as_in_abi_version_1() {
    let mut request = Request::new("ring");
    request.settings.seed = 7;
    request.settings.scenario = Some("lost".to_owned());
    let options = [("a", Value::Integer(-1)), ("b", Value::Flag(true)), ("c", Value::Text("1=1".to_owned()))];
    request.settings.options = options.map(|(name, value)| (name.to_owned(), value)).into();
    [request.ask, request.predict, request.run, request.compare] =
        ["w", "x", "y", "z"].map(|text| Some(text.to_owned()));
    let fields =
        "demo ring seed 7 scenario lost integer a=-1 flag b=true text c=1=1 ask w predict x run y compare z";
    let fields: Vec<_> = fields.split(' ').collect();
    assert_eq!(request.to_fields(), fields);
    assert_eq!(Request::from_fields(&fields), Ok(request));
}

#[test]
fn a_pack_gives_the_same_results_as_native_calls() {
    let entry = find("raft-election").unwrap();
    let mut request = Request::new("raft-election");
    request.compare = Some("nodes=3".to_owned());
    assert_eq!(call::<Validation>("validate", &request).comparison.unwrap(), "nodes:3");
    assert_eq!(call::<Preview>("preview", &request).stage, provider::preview(entry, &request).unwrap().stage);
    assert_eq!(
        call::<Option<u64>>("duration", &request).unwrap(),
        provider::duration(entry, &request).unwrap()
    );

    request.settings.options.push(("nodes".to_owned(), Value::Integer(99)));
    request.settings.scenario = Some("missing".to_owned());
    request.run = Some("#demo:raft:seed=2;nodes=3;v=0;do=3.5.c1".to_owned());
    let validation: Validation = call("validate", &request);
    assert_eq!((validation.errors.len(), validation.run.is_some()), (2, true));
    assert_eq!(validation, provider::validate(entry, &request));
    let migration: Migration = call("migrate", &request);
    assert!(matches!(migration, Migration::Renewed(_)));
    assert_eq!(migration, provider::migrate(entry, &request));
}

#[test]
fn a_malformed_request_is_an_error() {
    for (request, message) in [
        (&["shuffle"][..], "unknown operation `shuffle`"),
        (&["preview"], "`demo` is missing"),
        (&["preview", "demo"], "`demo` has no value"),
        (&["preview", "demo", "ring"], "this pack has no demo `ring`"),
        (&["preview", "demo", "cap", "seed", "x"], "`x` is not a valid value for `seed`"),
    ] {
        assert_eq!(provider::answer(REGISTRY, request).unwrap_err(), message);
    }
}
