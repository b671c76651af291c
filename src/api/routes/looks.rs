//! The looks of the cluster and of spaces, and their logos.

use aegis_answers::looks::{self, Look, Looks};
use aegis_ledger::{DEFAULT_SPACE, Image, Record as _, SpaceRecord, query};

use crate::problem::Problem;
use crate::server::call::Call;
use crate::server::reply::{HandlerResult, Reply};

/// Read a look
///
/// The title, colour, footer and logo of a space's pages, together with those of the cluster.
#[utoipa::path(
    get,
    path = looks::READ.template(),
    operation_id = "read_look",
    tag = "spaces",
    params(("id" = String, Path, description = "The `id` of the space (not its name), or `default` for the cluster alone"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The looks", body = Looks)),
)]
pub(crate) async fn read(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let archive = &*view.archive;
    let space = match call.param() {
        DEFAULT_SPACE => None,
        id => {
            let unknown = || Problem::not_found("there is no space with this id");
            let id = id.parse().map_err(|_| unknown())?;
            let space = SpaceRecord::read(archive, &id)?.ok_or_else(unknown)?;
            Some(Look::new(space.name, query::look(archive, Some(&id))?))
        }
    };
    let default = DEFAULT_SPACE.parse().expect("`default` is a name");
    let cluster = Look::new(default, query::look(archive, None)?);
    Ok(Reply::json(&Looks { cluster, space }).at(view.index))
}

/// Read a logo
///
/// The file of an id never changes.
#[utoipa::path(
    get,
    path = looks::LOGO.template(),
    operation_id = "read_logo",
    tag = "spaces",
    params(("id" = String, Path, description = "The `id` of the logo in a look"), super::parameters::ConsistencyParameter),
    responses((status = 200, description = "The file", content(("image/png"), ("image/jpeg"), ("image/webp")))),
)]
pub(crate) async fn logo(call: &Call) -> HandlerResult {
    let view = call.read(call.query()?.finish()?).await?;
    let unknown = || Problem::not_found("there is no logo with this id");
    let id = call.param().parse().map_err(|_| unknown())?;
    let file = query::logo(&*view.archive, &id)?.ok_or_else(unknown)?.file;
    let image =
        Image::of_logo(&file).map_err(|error| Problem::internal(format!("the stored logo is damaged: {error}")))?;
    Ok(Reply::bytes(image.format.media_type(), file).at(view.index))
}
