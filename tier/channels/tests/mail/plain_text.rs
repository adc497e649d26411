//! The plain text of tables, struck-out words, exponents and indices must mean what their HTML means.

use channels::html::{clean_reply, to_text};

#[test]
fn an_empty_cell_keeps_its_column() {
    let html = "Dear Ana:<table><caption>December</caption><tr><th>Date<th>Charged<th>Refunded<th>Balance
        <tr><td>3 Dec<td>84.10<td>&nbsp;<td>84.10<tr><td>4 Dec<td><br><td>84.10<td></table>Eva";
    let expected = [
        "Dear Ana:",
        "December",
        "Date  | Charged | Refunded | Balance",
        "3 Dec | 84.10   |          | 84.10",
        "4 Dec |         | 84.10    |",
        "Eva",
    ];
    assert_eq!(to_text(html), expected.join("\n"));
    assert_eq!(to_text(&clean_reply(html)), expected.join("\n"));
}

#[test]
fn cells_stay_under_their_headers_beside_spans() {
    let html = "<blockquote><table><tr><td rowspan=2>Gas<td>May<td>10<tr><td>June<br>July<td><s>20</s>
        <tr><td colspan=2 rowspan=2>Total<td rowspan=2>10<tr></tr><tr><td>a<td>b<td>c</table>";
    let expected = [
        "> Gas | May        | 10",
        ">     | June; July | ~~20~~",
        "> Total            | 10",
        "> a   | b          | c",
    ];
    assert_eq!(to_text(html), expected.join("\n"));
}

#[test]
fn an_agents_table_always_has_columns() {
    assert_eq!(to_text(&clean_reply("<table><tr><td>a<td><td>b</table>")), "a |  | b");
    let long = "a".repeat(300);
    let wide = clean_reply(&format!("<table><tr><td>{long}<td>b<tr><td>c<td>d</table>"));
    assert_eq!(to_text(&wide), format!("{long} | b\nc | d"));
}

#[test]
fn tables_that_lay_out_a_page_get_no_bars() {
    let prose = "a".repeat(300);
    for (html, expected) in [
        ("<table><tr><td>Shop<td>Help</table>", "Shop Help"),
        ("<table role=presentation><tr><td>a<td>b<tr><td>c<td>d</table>", "a b\nc d"),
        ("<table><tr><td><td>a<td>&nbsp;<tr><td><td>b<td></table>", "a\nb"),
        ("<table><tr><td><img src=cid:0><td>a<tr><td>b<td>c</table>", "a\nb c"),
        ("<table><tr><th>From:<td>Ana<tr><th>To:<td>Ben</table>", "From: Ana\nTo: Ben"),
        (&format!("<table><tr><td>{prose}<td>b<tr><td>c<td>d</table>"), &format!("{prose} b\nc d")),
        (
            "<table><tr><td>a<td><table><tr><td>b<td><td>c<tr><td>d<td><td>e</table>f</table>",
            "a\nb | c\nd | e\nf",
        ),
    ] {
        assert_eq!(to_text(html), expected, "{html}");
    }
}

#[test]
fn struck_out_words_are_marked_on_each_line() {
    for (html, expected) in [
        ("Now <s>99 € </s>79 €", "Now ~~99 €~~ 79 €"),
        ("<del>a<br>b</del><strike> </strike>", "~~a~~\n~~b~~"),
        ("<span style='text-decoration: underline line-through'><span>a</span>b</span>c", "~~ab~~c"),
        ("<ul><li><s><a href='https://a.test'>a.test</a></ul>", "- ~~a.test~~"),
    ] {
        assert_eq!(to_text(html), expected, "{html}");
    }
}

#[test]
fn exponents_and_indices_do_not_join_the_number() {
    for (html, expected) in [
        ("10<sup>2</sup> 10<sup>-12 </sup>H<sub>2</sub>O", "10² 10⁻¹² H₂O"),
        ("2<sup>n+1</sup> V<sub>max</sub>", "2^(n+1) V_(max)"),
        ("m<span style='vertical-align:super'>3</span>", "m³"),
        ("1<sup>st</sup> Shop<sup>®</sup>", "1st Shop®"),
        ("<sup>Terms and conditions apply.</sup>", "Terms and conditions apply."),
    ] {
        assert_eq!(to_text(html), expected, "{html}");
    }
}
