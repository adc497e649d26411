use channels::html::{clean, clean_folded, clean_quote, clean_reply, fits, to_text};

#[test]
fn formatting_stays_and_active_content_is_removed() {
    let link = |href: &str| format!(r#"<a{href} target="_blank">a</a>"#);
    for (html, expected) in [
        (r#"<p style="color:red" onclick="f()">a</p>"#, r#"<p style="color:red">a</p>"#),
        ("<title>t</title><script>f()</script><b>a", "<b>a</b>"),
        ("<ol type=a><li>b", r#"<ol type="a"><li>b</li></ol>"#),
        (r#"<meta http-equiv="refresh" content="0"><link rel="preconnect" href="https://a.test">"#, ""),
        (r#"<form action="https://a.test"><input>a</form><iframe src="/desk"></iframe>"#, "a"),
        (r#"<img src="/api/download/history">"#, "<img>"),
        (r#"<img src="cid:12"><img src="cid:logo@a.test">"#, r#"<img src="cid:12"><img>"#),
        (r#"<a href="https://a.test/">a</a>"#, &link(r#" href="https://a.test/""#)),
        (r#"<a href="javascript:f()">a</a>"#, &link("")),
        (r#"<a href=" DATA:text/html,a">a</a>"#, &link("")),
        (r#"<a href="cid:1">a</a>"#, &link("")),
    ] {
        assert_eq!(clean(html), expected);
    }
}

#[test]
fn a_sheet_stays_but_cannot_end_early_or_import() {
    for (html, expected) in [
        (r#"<style>.a>b{top:0}</style><p class="a">a"#, r#"<style>.a>b{top:0}</style><p class="a">a</p>"#),
        ("<STYLE><!--p{top:0}--></STYLE>", "<style> p{top:0} </style>"),
        ("<!--[if mso]><style>p{top:0}</style><![endif]-->", ""),
        (r"<style>@import 'a';@\69mport 'a';</style>", r"<style>@no-import 'a';@no-\69mport 'a';</style>"),
        ("<style>@</style><style>IMPORT 'a';</style>", "<style>@no-IMPORT 'a';</style>"),
        ("<body bgcolor=black text='#fff'>a", "<style>body{background-color:black;color:#fff;}</style>a"),
        ("<body style='&lt;/style><script>'>", "<style>body{ /style> script>;}</style>"),
    ] {
        assert_eq!(clean(html), expected);
    }
}

#[test]
fn what_would_slow_the_cleaner_does_not_fit() {
    let attributes: String = (0..1000).map(|number| format!(" a{number}")).collect();
    let left_open: String = (0..1000).map(|number| format!("<b id={number}>")).collect();
    assert!(fits(&"<p>a</p>".repeat(10_000)));
    assert!(fits(&"<p><font><b>a</b></font></p>".repeat(3000)));
    assert!(!fits(&"<div>".repeat(10_001)));
    assert!(!fits(&format!("<p{attributes}>")));
    assert!(!fits(&format!("<p>{left_open}{}", "<p>a".repeat(1000))));
}

#[test]
fn open_formatting_with_many_attributes_does_not_fit() {
    let attributes: String = (0..190).map(|number| format!(" a{number}")).collect();
    let elements =
        |end: &str| (0..200).map(|number| format!("<b{attributes} id={number}>{end}")).collect::<String>();
    assert!(fits(&elements("</b>")));
    assert!(!fits(&elements("")));
    assert!(fits(&"<font face=a size=2 color=red>a".repeat(1000)));
}

#[test]
fn closing_tags_have_limits_too() {
    assert!(fits(&"</p>".repeat(10_000)));
    assert!(!fits(&"</p>".repeat(10_001)));
    assert!(!fits(&format!("{}{}", "<span>".repeat(3000), "</a1>".repeat(10_000))));
    // Each text opens all that were left open again.
    let left_open: String = (0..200).map(|number| format!("<b id={number}>")).collect();
    assert!(!fits(&format!("{}{left_open}{}", "<div>".repeat(2000), "</div>a".repeat(2000))));
}

#[test]
fn the_limits_hold_for_the_tags_that_the_cleaner_sees() {
    let attributes: String = (0..1000).map(|number| format!(" a{number}")).collect();
    let left_open: String = (0..1000).map(|number| format!("<b id={number}>")).collect();
    for hiding in ["<!-- --!>", "<svg><style><p>", "<textarea><!--</textarea>"] {
        assert!(fits(&format!("{hiding}<p>a")));
        assert!(!fits(&format!("{hiding}<p{attributes}>")), "{hiding}");
        assert!(!fits(&format!("{hiding}<p>{left_open}{}", "<p>a".repeat(1000))), "{hiding}");
    }
    assert!(!fits(&format!("<p ='{attributes}'>")));
    let not_closed: String = (0..1000).map(|number| format!("<b id={number}><xmp></b></xmp>")).collect();
    assert!(!fits(&format!("<div>{not_closed}</div>{}", "<p>a".repeat(1000))));
}

#[test]
fn a_reply_keeps_only_what_the_editor_offers() {
    for (html, expected) in [
        (r#"<p style="color:red" class="a" title="t"><b>a</b><span>b</span></p>"#, "<p><b>a</b>b</p>"),
        ("<style>p{}</style><h1>a</h1><ul><li><u>b", "a<ul><li><u>b</u></li></ul>"),
        (r#"<a href="tel:+34600">a</a><a href="cid:1">b</a>"#, r#"<a href="tel:+34600">a</a><a>b</a>"#),
        (
            r#"<img src="cid:0" alt="a" width="1" height="1"><img src="https://a.test/" width="100%">"#,
            r#"<img src="cid:0" alt="a" width="1" style="max-width:100%"><img style="max-width:100%">"#,
        ),
        ("<s>a</s><sup>b</sup><sub>c</sub>", "<s>a</s><sup>b</sup><sub>c</sub>"),
        (
            r#"<ol start="3" type="a"></ol><ol start="x" type="x">"#,
            r#"<ol start="3" type="a"></ol><ol></ol>"#,
        ),
        (
            r#"<div style="margin-left:40px"><div style="margin-left:40px;position:fixed">a"#,
            r#"<div style="margin-left:40px"><div>a</div></div>"#,
        ),
    ] {
        assert_eq!(clean_reply(html), expected);
    }
}

#[test]
fn a_table_in_a_reply_keeps_its_shape_and_gets_only_our_styles() {
    let cleaned = clean_reply(
        r#"<table style="position:fixed" background="https://a.test/"><tr><th colspan="2" align="left">a
        <tr><td rowspan="2" style="color:red"><td colspan="99999" align="x" onclick="f()">b</table>
        <blockquote style="top:0" cite="https://a.test/">c"#,
    );
    for kept in
        [r#"<th colspan="2" align="left" style="border:"#, r#"<td rowspan="2" style="border:"#, "<td style"]
    {
        assert!(cleaned.contains(kept), "{kept} in {cleaned}");
    }
    for removed in ["fixed", "a.test", "color:red", "99999", "onclick", "top:0"] {
        assert!(!cleaned.contains(removed), "{removed} in {cleaned}");
    }
    assert_eq!(clean_reply(&cleaned), cleaned);
}

#[test]
fn a_quote_keeps_its_formats_but_cannot_reach_the_reply() {
    for (html, expected) in [
        (
            "<table border=1 width=9000><tr><td colspan=2></table>",
            r#"<table border="1"><tbody><tr><td colspan="2"></td></tr></tbody></table>"#,
        ),
        (
            r#"<span style="Text-Decoration: line-through; position:fixed; color:rgb(1, 2, 3)">a</span>"#,
            r#"<span style="text-decoration:line-through;color:rgb(1, 2, 3)">a</span>"#,
        ),
        (r#"<p style="margin:-90px;background:url(https://a.test/);color:\72 ed">a"#, "<p>a</p>"),
        (r#"<style>div{display:none}</style></blockquote></div><p class="a" id="b">a"#, "<p>a</p>"),
        (r#"<img src="cid:0"><a href="javascript:f()">a</a><script>f()</script>"#, "<a>a</a>"),
    ] {
        assert_eq!(clean_quote(html), expected);
    }
}

#[test]
fn the_plain_text_keeps_lines_links_lists_and_quotes() {
    for (html, expected) in [
        ("<title>t</title><style>p{}</style><p>a\n b</p><p>c<br>d</p>", "a b\n\nc\nd"),
        ("<div>a</div><div><br></div><div>b<br></div><div>c</div>", "a\n\nb\nc"),
        ("<p class=MsoNormal>a</p><p class=MsoNormal>b</p><p class=MsoNormal>&nbsp;</p>c", "a\nb\n\nc"),
        (r#"<a href="https://a.test/?a&amp;b">Here</a>."#, "Here <https://a.test/?a&b>."),
        (r#"<a href="https://a.test/">a.test</a> <a href="mailto:a@a.test">a@a.test</a>"#, "a.test a@a.test"),
        ("<ul><li>a<ol><li>b<li>c</ol><li>d</ul>", "- a\n  1. b\n  2. c\n- d"),
        ("a<blockquote>b<blockquote>c</blockquote></blockquote>d", "a\n> b\n> > c\nd"),
        ("<table><tr><td>a<td>b<tr><td>c</table>", "a b\nc"),
        ("<ol type=a start=2><li>a<li>b</ol><ol type=I start=14><li>c</ol>", "b. a\nc. b\nXIV. c"),
        (r#"a<div style="margin-left:40px"><div>b</div>c</div>d"#, "a\n    b\n    c\nd"),
        ("<?xml:namespace prefix=o /><?a b><title/>a<script>b<c</script>d", "ad"),
        ("<pre>a\n  b</pre>", "a\n  b"),
        ("1 < 2 &amp; &euro;&#241;&#xF1; & &é; <img alt='a > b'><!-- c -->", "1 < 2 & €ññ & &é; [a > b]"),
    ] {
        assert_eq!(to_text(html), expected, "{html}");
    }
}

#[test]
fn only_a_trailing_quote_is_folded() {
    for (reply, quote) in [
        (
            "a",
            r#"<div class="gmail_quote"><div class="gmail_attr">Ana:</div><blockquote>b</blockquote></div>"#,
        ),
        ("<blockquote>a</blockquote>b", "<blockquote>c<blockquote>d</blockquote></blockquote>"),
        ("a", r#"<blockquote>b</blockquote><div class="moz-signature">Ana</div>"#),
        ("<p>a</p>", r#"<div><div style="border-top:solid #E1E1E1 1.0pt">From: Ana</div></div><p>b</p>"#),
        ("<p>a</p>", r#"<hr><div id="divRplyFwdMsg">From: Ana</div>b"#),
        (r#"<p>a</p><div class="moz-cite-prefix">b<br>Ana:</div>"#, "<blockquote>c</blockquote>"),
        ("<p>a</p>", r#"<hr data-marker="__DIVIDER__">b"#),
    ] {
        let folded = format!("{reply}<details><summary>&lt;more></summary>{quote}</details>");
        assert_eq!(clean_folded(&format!("{reply}{quote}"), "<more>"), folded);
    }
    for html in [
        "<blockquote>a</blockquote>",
        "a<blockquote>b</blockquote>c",
        "a<blockquote>b</blockquote><img src='cid:0'>",
        "a<div class=gmail_quote>---------- Forwarded message ---------<br>b<blockquote>c</blockquote></div>",
        "a<br>Begin forwarded message:<blockquote>b</blockquote>",
    ] {
        assert_eq!(clean_folded(html, "more"), clean(html));
    }
}

#[test]
fn the_elements_around_a_fold_are_closed_and_opened_again() {
    let folded = clean_folded("<div dir=rtl>a<blockquote>b</blockquote></div>", "more");
    let quote = r#"<div dir="rtl"><blockquote>b</blockquote></div>"#;
    assert_eq!(folded, format!(r#"<div dir="rtl">a</div><details><summary>more</summary>{quote}</details>"#));
}
