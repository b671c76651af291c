mod extended;

use super::*;

/// The HTML inside the description's element, without the attributes that do not matter here.
fn rendered(text: &str) -> String {
    let html = Description::new("Title", text).to_string();
    let html = html.split_once('>').unwrap().1.strip_suffix("</div>");
    let html = html.unwrap().replace(" dir=auto", "");
    html.replace(" dir=ltr rel=noreferrer", "")
}

#[test]
fn usual_markdown_is_rendered() {
    for (text, expected) in [
        (
            "## Plan\n\nA **new** *roof*,\n`now`.\n### Cost",
            "<h2>Plan</h2><p>A <strong>new</strong> <em>roof</em>,\n<code>now</code>.</p><h3>Cost</h3>",
        ),
        ("- a\n  b\n  - c\n- d", "<ul><li><p>a\nb</p><ul><li><p>c</p></li></ul></li><li><p>d</p></li></ul>"),
        ("> a\n> **b**\n\n---", "<blockquote><p>a\n<strong>b</strong></p></blockquote><hr>"),
        ("これは**重要**です", "<p>これは<strong>重要</strong>です</p>"),
    ] {
        assert_eq!(rendered(text), expected);
    }
}

#[test]
fn numbers_of_lists_and_words_after_a_fence_stay() {
    let expected = "<ol><li value=3><p>a</p></li><li value=3><p>b</p></li><li value=9><p>c</p></li></ol>";
    assert_eq!(rendered("3. a\n3. b\n9. c"), expected);
    assert_eq!(rendered("```not\nfree\n```"), "<pre>not\nfree</pre>");
}

#[test]
fn a_link_shows_its_address_and_its_title() {
    assert_eq!(
        rendered("[The *offer*](https://example.org/a_(b) (not binding))"),
        "<p><span>The <em>offer</em></span> (<a href=\"https://example.org/a_(b)\">https://example.org/a_(b)</a> \
         (not binding))</p>"
    );
}

#[test]
fn everything_else_appears_as_typed() {
    for text in [
        "<b hidden>not</b> free",
        "<!-- and 500 more -->",
        "![a plan](https://example.org/plan.png)",
        "[a]: /and-500-more",
        "[a](javascript:alert(1))",
        "&#53;00 &amp; &shy;",
        "C:\\*\\. \\_",
        "2*3*4 and (1+2)*(3)*(4)",
        "Mieter*innen und Eigentümer*innen",
        "example.org/(_a_)",
        "2 *3*4 and 1`500` and 1[500](/)",
        "+ cheaper",
        "> 50 % must vote",
        "100500. That is the price",
        "007. Bond",
        "Title\n===",
        "```\nnever closed",
    ] {
        let Ok(typed) = escape(text, Html);
        assert_eq!(rendered(text), format!("<p>{typed}</p>"));
    }
}

#[test]
fn marks_cannot_make_an_address_look_longer_than_its_link() {
    for text in [
        "**https://evil.example**.bank.example",
        "https://evil.example`.bank.example`",
        "https://evil.example[.bank.example](prop_1)",
        "https://bank.example/`https://evil.example`",
        "[a](https://&#101;vil.example)",
    ] {
        let html = rendered(text);
        assert!(!html.contains("//evil.example\""), "{html}");
    }
}

#[test]
fn a_description_that_repeats_the_title_is_left_out() {
    assert_eq!(Description::new("Tea", "Tea").to_string(), "");
}
