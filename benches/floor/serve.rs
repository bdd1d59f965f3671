//! The benchmark's baseline server. It uses the real startup code and listeners, but replaces the router with
//! [`BaselineRouter`].

use std::net::SocketAddr;
use std::sync::Arc;

use anyhow::Result;
use holdfast::assembly::{self, BackendBuilder, BuiltBackend, PeerSocket, create_data_directory};
use holdfast::lifecycle::Lifecycle;
use holdfast::settings::{Role, Settings};
use holdfast_api::auth::creations::CreationsPerMinute;
use holdfast_api::auth::token::Signer;
use holdfast_runtime::Runtime;
use holdfast_shard_api::{BoxFuture, SessionRouter};

use crate::insert::Statements;
use crate::router::BaselineRouter;

struct Baseline(Arc<Statements>);

impl BackendBuilder for Baseline {
    fn build(
        self: Box<Self>,
        _settings: &Settings,
        runtime: Arc<dyn Runtime>,
        _inside: (Lifecycle, PeerSocket),
    ) -> BoxFuture<Result<BuiltBackend>> {
        Box::pin(async move {
            let router: Arc<dyn SessionRouter> = BaselineRouter::new(self.0, Arc::clone(&runtime))?;
            let bounds = CreationsPerMinute { per_address: 0, per_node: 0 };
            let signer = Signer::new(&[7; 32]);
            let shared = holdfast_api::ApiState::new(
                router,
                signer,
                runtime,
                Arc::new(|_| ()),
                (bounds, Default::default()),
                None,
            );
            Ok(BuiltBackend {
                public_routes: holdfast_api::public_router(shared),
                internal: None,
                readiness_check: Arc::new(|| Ok(())),
                redirect_clients: Box::new(|| Box::pin(std::future::ready(()))),
                drain: Box::new(|| Box::pin(std::future::ready(()))),
                close: Box::new(|| Box::pin(std::future::ready(()))),
            })
        })
    }
}

/// Serves until the process is signalled to stop.
pub async fn serve(directory: &str, contact_points: &str, public: SocketAddr, ops: SocketAddr) -> Result<()> {
    let mut settings = Settings::default();
    settings.store.directory = directory.into();
    settings.listen.public.address = public;
    settings.listen.ops.address = ops;
    // A process in the edge role opens no staff listener.
    settings.node.role = Role::Edge;
    create_data_directory(&settings.store.directory)?;
    let statements = Statements::open(contact_points).await?;
    assembly::run(&settings, Box::new(Baseline(statements)), |addresses| println!("{}", addresses.public))
        .await?;
    Ok(())
}
