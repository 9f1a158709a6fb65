//! The exception hierarchy, stored as intervals so that `is_a` only needs to compare numbers.

/// The position of a class in the hierarchy.
///
/// Classes are numbered in preorder in the tree formed by their first parents, so a class and its
/// descendants have the numbers `first..=last`. `second_parent` is inherited from the nearest
/// ancestor that has one.
#[derive(Clone, Copy)]
pub struct Node {
    /// The parent.
    pub parent: u16,
    /// The second parent.
    pub second_parent: u16,
    /// The class's number in preorder.
    pub first: u16,
    /// The preorder number of the class's last descendant.
    pub last: u16,
}

impl Node {
    /// Creates a node. This is called by generated code.
    #[must_use]
    pub const fn new(parent: u16, second_parent: u16, first: u16, last: u16) -> Node {
        Node {
            parent,
            second_parent,
            first,
            last,
        }
    }
}

/// Returns whether class `i` is `ancestor` or a subclass of it.
#[must_use]
pub(crate) fn is_a(nodes: &[Node], i: u16, ancestor: u16) -> bool {
    if nodes.is_empty() {
        return i == ancestor;
    }
    let (Some(node), Some(above)) = (nodes.get(i as usize), nodes.get(ancestor as usize)) else {
        return false;
    };
    let inside = |n: &Node| above.first <= n.first && n.first <= above.last;
    inside(node) || nodes.get(node.second_parent as usize).is_some_and(inside)
}
