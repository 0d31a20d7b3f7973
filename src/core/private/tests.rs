//! Tests of the rule on single texts.

use std::sync::Arc;

use super::{MASK, OutsideVariable, PrivateText, TextOrigin, pieces};
use crate::source::{SourceId, Span};

fn line(number: usize) -> Span {
    Span::new(SourceId::default(), number * 100, number * 100 + 80)
}

fn add_variable(private: &mut PrivateText, name: &str, value: &str, place: Span) {
    private.add_outside_value(value);
    private.add_variable(OutsideVariable {
        name: name.into(),
        value: value.into(),
        places: vec![place],
    });
}

fn rule(origin: TextOrigin) -> PrivateText {
    let mut private = PrivateText::new(origin, Arc::default());
    private.add_public("serve app-${STAGE} /in/${HOOK} example.org");
    add_variable(&mut private, "STAGE", "blue", line(1));
    add_variable(&mut private, "HOOK", "walnut/harbor", line(2));
    private
}

fn shown(private: &PrivateText, text: &str) -> String {
    let parts = pieces::joined(text, private.private_pieces(text));
    private.with_variables(text, parts, &[], None)
}

#[test]
fn each_origin_needs_its_own_proof() {
    let text = "serve --name=app-blue 8080 north Rt5kQp93xV https://example.org/in/walnut/harbor";
    for (origin, expected) in [
        (
            TextOrigin::SwarmAndFiles,
            "serve --name=app-${STAGE} 8080 *** https://example.org/in/${HOOK}",
        ),
        (
            TextOrigin::Swarm,
            "serve --name=app-blue 8080 north *** https://example.org/in/walnut/harbor",
        ),
        (
            TextOrigin::Files,
            "serve --name=app-${STAGE} 8080 north Rt5kQp93xV https://example.org/in/${HOOK}",
        ),
    ] {
        assert_eq!(shown(&rule(origin), text), expected);
    }
}

#[test]
fn a_variable_does_not_name_a_longer_running_value() {
    assert_eq!(shown(&rule(TextOrigin::SwarmAndFiles), "serve blue42"), "serve ***");
}

#[test]
fn a_mask_names_the_variable_at_its_place() {
    let mut private = rule(TextOrigin::SwarmAndFiles);
    add_variable(&mut private, "PASSWORD", "otter", line(3));
    add_variable(&mut private, "QUEUE", "redis://:otter@queue/1", line(4));

    let text = "redis://:otter@queue/1";
    let secrets = Vec::from_iter(pieces::find_in_any_case(text, "otter"));
    for (place, expected) in [
        (Some(line(3)), "redis://:${PASSWORD}@queue/1"),
        (Some(line(4)), "${QUEUE}"),
        (Some(line(5)), "redis://:***@queue/1"),
        (None, "redis://:***@queue/1"),
    ] {
        assert_eq!(private.with_variables(text, secrets.clone(), &secrets, place), expected);
    }
}

#[test]
fn a_commit_proves_its_pieces_except_for_passwords() {
    let mut private = rule(TextOrigin::SwarmAndFiles);
    private.add_running("north hunter otter");
    private.add_running_password("hunter");
    let passwords = ["otter".to_owned()];
    private
        .add_commit(&["north", "hunter", "otter"].map(str::to_owned).into_iter().collect(), || {
            &passwords
        });
    assert_eq!(shown(&private, "hunter north otter"), "*** north ***");
}

#[test]
fn a_message_loses_only_the_pieces_of_the_stack() {
    let mut private = rule(TextOrigin::SwarmAndFiles);
    private.add_running("serve southwest 8080");
    let message = "port 8080 of `serve southwest` is not southwesterly, but `south…` or southwest.";
    assert_eq!(
        pieces::replaced(message, &private.quoted_in(message), |_| MASK.to_owned()),
        "port 8080 of `serve ***` is not southwesterly, but `***` or ***."
    );
}
