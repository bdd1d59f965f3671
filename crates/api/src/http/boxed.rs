//! Gives all handlers one type, to shorten the build. axum instantiates dozens of functions for each handler
//! type, and for each of them the compiler proves again that the handler's whole future is `Send`.

use axum::extract::Request;
use axum::handler::Handler;
use axum::response::Response;
use futures_util::future::BoxFuture;

type ResponseFuture = BoxFuture<'static, Response>;

/// A handler behind a pointer. It is `Copy`, as `utoipa_axum::routes!` requires.
pub struct BoxedHandler<S: 'static>(&'static (dyn Fn(Request, S) -> ResponseFuture + Sync));

/// Erases the type of a handler function.
pub fn boxed<H: Handler<T, S, Future = ResponseFuture> + Copy, T: 'static, S>(handler: H) -> BoxedHandler<S> {
    const { assert!(size_of::<H>() == 0, "a handler with state would be leaked") };
    BoxedHandler(Box::leak(Box::new(move |request, state| handler.call(request, state))))
}

impl<S> Clone for BoxedHandler<S> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<S> Copy for BoxedHandler<S> {}

impl<S> Handler<(), S> for BoxedHandler<S> {
    type Future = ResponseFuture;

    fn call(self, request: Request, state: S) -> ResponseFuture {
        (self.0)(request, state)
    }
}
