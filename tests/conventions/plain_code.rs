//! Checks that the code reads plainly: conditions have their brackets, and nested closures name their parameters.

use proc_macro2::{TokenStream, TokenTree};
use syn::parse::{ParseStream, Parser};
use syn::punctuated::Punctuated;
use syn::spanned::Spanned;
use syn::visit::{self, Visit};
use syn::{BinOp, Block, Expr, ExprBinary, ExprClosure, Macro, Pat, PatIdent, Token};

use crate::support::{files, read, root};

const UNBRACKETED: &str = "put brackets around the `&&` in this `||`";
const NESTED: &str = "name the parameters of this closure and of the one around it";

#[test]
#[ignore = "slow; the gate runs it"]
fn slow_conditions_have_brackets_and_nested_closures_have_names() {
    let all = files("src").into_iter().chain(files("tests"));
    let mut found = Vec::new();
    for file in all.filter(|file| file.extension().is_some_and(|extension| extension == "rs")) {
        let name = file.strip_prefix(root()).unwrap().display();
        // A build of the fuzz targets has generated code.
        if file.starts_with(root().join("tests/.fuzz/target")) {
            continue;
        }
        let faults = faults(&read(&file)).unwrap_or_else(|error| panic!("{name}: {error}"));
        found.extend(faults.iter().map(|(line, advice)| format!("{name}:{line}: {advice}")));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn dense_code_is_found_also_in_macros() {
    for (code, advice) in [
        ("a && b || c", UNBRACKETED),
        ("a || !b && c", UNBRACKETED),
        ("d && (a || b && c)", UNBRACKETED),
        ("assert!(a && b || c, \"text\")", UNBRACKETED),
        ("matches!(x, Some(a @ 1..) if a && b || c)", UNBRACKETED),
        ("json!({ \"key\": f(a && b || c) })", UNBRACKETED),
        ("x.any(|it| it.any(|it| it))", NESTED),
        ("x.any(|(_, it)| it.any(move |&it: &bool| it))", NESTED),
        ("x.any(|it| it.any(|node| node.any(|it| it)))", NESTED),
        ("x.map(|it| format!(\"{}\", it.any(|it| it)))", NESTED),
    ] {
        assert_eq!(faults(&format!("fn f() {{\n{code}\n}}")).unwrap(), [(2, advice)], "{code}");
    }
}

#[test]
fn plain_code_is_left_alone() {
    for code in [
        "(a && b) || c",
        "a && (b || c)",
        "a && b && c.is_some_and(|it| it || d)",
        "a && b.unwrap_or_else(|| c)",
        "a || b == &&c",
        "\"a && b || c\" // |it| it.any(|it| it)",
        "x.filter(|it| it.a).map(|it| it.b)",
        "x.any(|node| node.any(|it| it))",
    ] {
        assert_eq!(faults(&format!("fn f() {{\n{code}\n}}")).unwrap(), [], "{code}");
    }
}

/// Returns the line of each fault in the `code` of a file, with the advice for it.
fn faults(code: &str) -> syn::Result<Vec<(usize, &'static str)>> {
    let mut finder = FaultFinder::default();
    finder.visit_file(&syn::parse_file(code)?);
    Ok(finder.faults)
}

#[derive(Default)]
struct FaultFinder {
    faults: Vec<(usize, &'static str)>,
    is_in_closure_over_it: bool,
}

impl Visit<'_> for FaultFinder {
    fn visit_expr_binary(&mut self, binary: &ExprBinary) {
        // Brackets are a node of their own, so an `&&` directly below an `||` has none.
        let is_and = |it: &Expr| matches!(it, Expr::Binary(ExprBinary { op: BinOp::And(_), .. }));
        if matches!(binary.op, BinOp::Or(_)) && (is_and(&binary.left) || is_and(&binary.right)) {
            self.faults.push((binary.op.span().start().line, UNBRACKETED));
        }
        visit::visit_expr_binary(self, binary);
    }

    fn visit_expr_closure(&mut self, closure: &ExprClosure) {
        let is_over_it = closure.inputs.iter().any(binds_it);
        let was_in_one = self.is_in_closure_over_it;
        if is_over_it && was_in_one {
            self.faults.push((closure.inputs_begin.span.start().line, NESTED));
        }
        self.is_in_closure_over_it |= is_over_it;
        visit::visit_expr_closure(self, closure);
        self.is_in_closure_over_it = was_in_one;
    }

    fn visit_macro(&mut self, call: &Macro) {
        self.visit_tokens(call.tokens.clone());
    }
}

impl FaultFinder {
    /// Visits the code in the body of a macro. In a syntax of its own, such as that of `json!`, it visits what is in
    /// brackets.
    fn visit_tokens(&mut self, tokens: TokenStream) {
        let list = Punctuated::<Expr, Token![,]>::parse_terminated.parse2(tokens.clone());
        let expressions = list.map(Vec::from_iter);
        if let Ok(expressions) = expressions.or_else(|_| value_and_guard.parse2(tokens.clone())) {
            for expression in &expressions {
                self.visit_expr(expression);
            }
        } else if let Ok(statements) = Block::parse_within.parse2(tokens.clone()) {
            for statement in &statements {
                self.visit_stmt(statement);
            }
        } else {
            for token in tokens {
                if let TokenTree::Group(group) = token {
                    self.visit_tokens(group.stream());
                }
            }
        }
    }
}

/// Parses the body of `matches!(value, pattern if guard)`.
fn value_and_guard(input: ParseStream) -> syn::Result<Vec<Expr>> {
    let mut expressions = vec![input.parse()?];
    input.parse::<Token![,]>()?;
    Pat::parse_multi_with_leading_vert(input)?;
    if input.parse::<Option<Token![if]>>()?.is_some() {
        expressions.push(input.parse()?);
    }
    input.parse::<Option<Token![,]>>()?;
    Ok(expressions)
}

fn binds_it(pattern: &Pat) -> bool {
    struct Search(bool);
    impl Visit<'_> for Search {
        fn visit_pat_ident(&mut self, binding: &PatIdent) {
            self.0 |= binding.ident == "it";
            visit::visit_pat_ident(self, binding);
        }
    }

    let mut search = Search(false);
    search.visit_pat(pattern);
    search.0
}
