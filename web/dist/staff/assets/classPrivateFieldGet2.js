// \0@oxc-project+runtime@0.163.0/helpers/esm/checkPrivateRedeclaration.js
function e(e, t) {
	if (t.has(e)) throw TypeError("Cannot initialize the same private elements twice on an object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateMethodInitSpec.js
function t(t, n) {
	e(t, n), n.add(t);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldInitSpec.js
function n(t, n, r) {
	e(t, n), n.set(t, r);
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/assertClassBrand.js
function r(e, t, n) {
	if (typeof e == "function" ? e === t : e.has(t)) return arguments.length < 3 ? t : n;
	throw TypeError("Private element is not present on this object");
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldSet2.js
function i(e, t, n) {
	return e.set(r(e, t), n), n;
}
// \0@oxc-project+runtime@0.163.0/helpers/esm/classPrivateFieldGet2.js
function a(e, t) {
	return e.get(r(e, t));
}
export { t as a, n as i, i as n, r, a as t };
