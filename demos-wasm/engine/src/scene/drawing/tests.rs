use super::elements::outline::around;
use super::*;

fn disc(node: u8, center: (i64, i64)) -> Actor {
    Actor::new(NodeId(node), Silhouette::Disc, center).size((40, 40))
}

#[test]
fn an_outline_is_split_rather_than_enclosing_a_nonmember() {
    let actors = [disc(0, (50, 50)), disc(1, (150, 50)), disc(2, (250, 50))];
    let parts =
        |members: [u8; 2]| around(&actors, &members.map(NodeId), 8).expect("members").0.matches('M').count();
    assert_eq!(parts([0, 1]), 1);
    assert_eq!(parts([0, 2]), 2);
}

#[test]
fn an_outline_of_absent_actors_is_not_drawn() {
    assert!(around(&[disc(0, (50, 50))], &[NodeId(1)], 8).is_none());
}

#[test]
fn text_is_never_scaled_below_the_legible_size() {
    for (arrangement, container) in [(Arrangement::Wide, 704), (Arrangement::Narrow, 336)] {
        let font = Metrics { arrangement, names: Names::default() }.font(10);
        assert!(font * container >= 12 * arrangement.width(), "{arrangement:?}");
    }
}

#[test]
fn a_token_keeps_its_identity_when_its_style_changes() {
    let entry = Token::chip("x=7");
    assert_eq!(entry.clone().style(Style::Dashed).color(Color::Gold).identity(), entry.identity());
    assert_ne!(Token::chip("x=8").identity(), entry.identity());
}
