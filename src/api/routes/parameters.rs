//! Parameters that many operations have in common, as the OpenAPI document describes them.

use aegis_answers::schema;
use utoipa::IntoParams;

/// The consistency and the space of a read.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct ConsistencyParameter {
    /// `linearizable` reads the cluster's latest state; `stale` reads the state of this node, which may be older but
    /// needs no leader.
    #[param(inline, value_type = Option<schema::Consistency>)]
    consistency: Option<String>,
    /// Only returns data of the space with this name. `default` selects data that belongs to no other space.
    #[param(inline, value_type = Option<schema::Name>)]
    space: Option<String>,
}

/// The page of a list.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct Paged {
    /// The maximum number of items in a page; 100 if absent. A page also ends once its items have reached a megabyte.
    #[param(minimum = 1, maximum = 1000)]
    limit: Option<u32>,
    /// The `next_cursor` of the previous page.
    cursor: Option<String>,
}

/// The parameter that allows a risky change of the cluster.
#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct ForceParameter {
    /// Whether to continue even if the next failure would then stop the cluster.
    force: Option<bool>,
}

#[derive(IntoParams)]
#[into_params(parameter_in = Query)]
#[expect(dead_code, reason = "its fields describe parameters that `Query` reads")]
pub(crate) struct MemberParameter {
    /// The number of another node, to which this one passes the request on without the token.
    member: Option<u64>,
}

/// The idempotency key of a request.
#[derive(IntoParams)]
#[into_params(parameter_in = Header)]
#[expect(dead_code, reason = "its fields describe headers that `Call` reads")]
pub(crate) struct Idempotent {
    /// A unique name that you choose for this request. If you repeat the request with the same name within a day, you
    /// get the first answer again. Leave this out if the request has a `signature`: the signed statement then names the
    /// request (by its `jti`, or by `<kid>.<seq>` for a signed command in a cluster with a committee), and any other
    /// name is refused.
    #[param(rename = "Idempotency-Key", inline, value_type = Option<schema::IdempotencyKey>)]
    idempotency_key: Option<String>,
}
