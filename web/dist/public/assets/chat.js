var e
,t
,n
,r
,i
,a
,o
,s
,c
,l
,u
,d=Symbol.for(`pv`)
,f={}
,p=[]
,m=/^m(i|n|o|s|text|space)$/
,h=Array.isArray
,g=p.slice
,_=Object.assign
;function v(e){e&&e.parentNode&&e.remove()
}
function y(e,t,n){var r
,i
,a
,o={}
,s=arguments.length
;for(a in t)a==`key`?r=t[a]:a==`ref`&&typeof e!=`function`?i=t[a]:o[a]=t[a];
return s>2&&(o.children=s>3?g.call(arguments,2):n),b(e,o,r,i,null)}
function b(n,r,i,a,o){var s={type:n,props:r,key:i,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:d,__v:o||++t,__i:-1,__u:0}
;return!o&&e.vnode&&e.vnode(s),s}
function x(e){return e.children}
function S(e,t){this.props=e,this.context=t,this.__g=0
}
function C(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&C(e.__,e.__i+1)}
function w(t){(8&t.__g||(t.__g|=8,r.push(t),a++))&&i==e.debounceRendering||((i=e.debounceRendering)||queueMicrotask)(T)
}
function T(){try{for(var t
,n
,s
,c
,l
,u
,f
,p=1
;r.length;)if(e.__k&&e.__k(),r.length>p&&r.sort(o),t=r.shift(),p=r.length,t&&8&t.__g&&(l=t.__P)&&(c=(n=t.__v).__e,u=[],f=[],(s=_({constructor:d},n)).__v=n.__v+1,e.vnode&&e.vnode(s),oe(l,s,n,t.__n,l.namespaceURI,32&n.__u?[c]:null,u,c||C(n),32&n.__u,f),s.__v=n.__v,s.__.__k[s.__i]=s,le(u,s,f),n.__=n.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
}finally{(a=r.length)&&(i||queueMicrotask)(T)
}}
function ee(e,t,n,r,i,a,o,s,c,l,u){var d
,m
,g
,_
,v
,y
,b
,x=r.__k||p
;for(h(t)||(t=[t]),c=E(n,t,x,c,y=t.length),d=0;d<y;d++)(g=n.__k[d])!=null&&(m=~g.__i&&x[g.__i]||f,g.__i=d,b=oe(e,g,m,i,a,o,s,c,l,u),_=g.__e,(m.ref!=g.ref||8&m.__u)&&(m.ref&&D(m.ref,null,g,m),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==m.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=te(g,c,e,!m.__v),m.__&&(m.__=m.__e=null),g.__u&=-21);
return n.__e=v,c}
function E(e,t,n,r,i){var a
,o
,s
,c
,l
,u
,f
,p
,m
,g=n.length
,_=g
,v=0
,y=0
,S=e.__k=Array(i)
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=S[a]=b(null,o):h(o)?o=S[a]=b(x,{children:o}):o.constructor===d&&o.__b?o=S[a]=b(o.type,o.props,o.key,o.ref,o.__v):S[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=ne(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>g?v--:i<g&&v++),typeof o.type!=`function`&&(o.__u|=4))):S[a]=null;
if(y){for(u=[],f=[],a=0;a<i;a++)if((o=S[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,f[a]=v+1
}for(v=u.length;a--;)f[a]&&(f[a]==v?v--:S[a].__u|=4)
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=C(s)),de(s,s));
return r}
function te(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=te(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=C(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function ne(e,t,n,r){var i
,a=e.key
,o=e.type
,s=t[n]
,c=s&&!(2&s.__u)
;if(s===null&&a==null||c&&a==s.key&&o==s.type)return n;if(r>+!!c){for(i=n-1;i>=0;i--)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i;for(i=n+1;i<t.length;i++)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i}return-1}
function re(e,t,n){n??=``,t[0]==`-`?e.setProperty(t,n):e[t]=n
}
function ie(e,t,n,r,i){var a
,o
;if(t==`style`){if(typeof n==`string`)e.style.cssText=n;
else{if(typeof r==`string`&&(e.style.cssText=r=``),r)for(t in r)n&&t in n||re(e.style,t);
if(n)for(t in n)r&&n[t]===r[t]||re(e.style,t,n[t])
}}else if(t[0]==`o`&&t[1]==`n`)typeof n!=`function`&&(n=null),(e.__e||={})[t]=n,n&&typeof r==`function`||(o=u[t]||(u[t]=ae(t)),(e.__a||={})[t]=l,a=t!=(t=t.replace(c,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function ae(t){return function(n){var r=this.__e
;if(r){if(r=r[t],n[s]==null)n[s]=l++;
else if(n[s]<this.__a[t])return;return r(e.event?e.event(n):n)}}}
function oe(t,n,r,i,a,o,s,c,l,u){var f
,m
,h
,g
,y
,b
,w
,T
,E
,te
,ne
,re
,ie
,ae
,oe
,le
,D
,O
,k=n.type
;if(n.constructor!==d)return null;128&r.__u&&(l=32&r.__u,f=r.__c.__z)&&(n.__u|=l,m=o=[],f.nodeType==8?c=se(f,o):o.push(f),c=o[0]||c),(f=e.__b)&&f(n);
e:if(typeof k==`function`){h=s.length;
try{if(T=n.props,E=(f=k.prototype)&&f.render,te=(f=k.contextType)&&i[f.__c],ne=f?te?te.props.value:f.__:i,(g=r.__c)?(n.__c=g,2&g.__g&&(g.__g|=1)):(E?n.__c=g=new k(T,ne):(n.__c=g=new S(T,ne),g.constructor=k,g.render=fe),te&&te.sub(g),g.state||(g.state={}),g.__n=i,g.__g|=8,g.__h=[],g.__k=[]),E&&(g.__s||(g.__s=g.state),k.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=_({},g.__s)),_(g.__s,k.getDerivedStateFromProps(T,g.__s)))),y=g.props,b=g.state,g.__v=n,r.__c){if(T!==y&&E&&!k.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(T,ne),n.__v==r.__v&&!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&!1===g.shouldComponentUpdate(T,g.__s,ne)){n.__v!=r.__v&&(g.props=T,g.state=g.__s,g.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),p.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&s.push(g),c=C(r);
break e}g.componentWillUpdate&&g.componentWillUpdate(T,g.__s,ne),E&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(y,b,w)
})
}else E&&!k.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),E&&g.componentDidMount&&g.__h.push(g.componentDidMount);
g.context=ne,g.props=T,g.__P=t,g.__g&=-5,re=e.__r,ie=E?1:25;
do g.__g&=-9,re&&re(n),f=g.render(g.props,g.state=g.__s,g.context);
while(8&g.__g&&--ie);E&&(p.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(i=_({},i,g.getChildContext())),E&&r.__c&&g.getSnapshotBeforeUpdate&&(w=g.getSnapshotBeforeUpdate(y,b)),ae=f&&f.type===x&&f.key==null?f.props.children:f,T.__P&&(f=c,a=(t=T.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&de(e,e)
}),r.__k=null),c=r.__k&&C(r,0)),c=ee(t,ae,n,r,i,a,o,s,c,l,u),T.__P&&(n.__e=null,c=f),n.__u&=-161,m&&m.some(v),g.__h.length&&s.push(g),1&g.__g&&(g.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(D=o.indexOf(c||void 0))||(D=o.length);(O=o[D-1])&&O.nodeType==8;)D--;
for(;D<o.length;D++)if(O=o[D]){if(o[D]=null,oe){if(O==le)break}else{if(O.nodeType!=8)break;O.data.startsWith(`$s`)&&(le=se(oe=O))
}}}if(!oe){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
oe=c
}(f=se(oe=n.__c.__z||(n.__c.__z=oe)))?(n.__e=oe,c=f):n.__e=c,c&&=c.nextSibling
}else o&&o.some(v)
}else n.__e=r.__e;
n.__k||=r.__k||[],n.__k.some(function(e){e&&(e.__=n)
}),t&&t.then||ce(n),(f=r.__c)&&f.__v!=n&&((n.__c=f).__v=n),e.__e(t,n,r)
}}else c=n.__e=ue(r.__e,n,r,i,a,o,s,l,u,t);
return(f=e.diffed)&&f(n),c}
function se(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function ce(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(ce))
}
function le(t,n,r){for(var i=0
;i<r.length;)D(r[i++],r[i++],r[i++]);
e.__c&&e.__c(n,t),t.some(function(n){try{t=n.__h,n.__h=[],t.some(function(e){e.call(n)
})
}catch(t){e.__e(t,n.__v)
}})
}
function ue(t,n,r,i,a,o,s,c,l,u){var d
,p
,h
,_
,y
,b
,x
,S
,w=r.props||f
,T=n.props
,E=n.type
;if(E==`svg`?a=`http://www.w3.org/2000/svg`:E==`math`?a=`http://www.w3.org/1998/Math/MathML`:a||=`http://www.w3.org/1999/xhtml`,o){for(d=0;d<o.length;d++)if((y=o[d])&&(E?y.localName==E:y.nodeType==3)){t=y,o[d]=null;
break}}if(!t){if(S=u.ownerDocument||document,!E)return S.createTextNode(T);t=S.createElementNS(a,E,T.is?T:u),c&&=(e.__m&&e.__m(n,o),!1),o=null
}if(E){if(u=E==`template`&&t.content||t,o=E==`textarea`&&T.defaultValue!=null?null:o&&g.call(u.childNodes),!c&&o)for(w={},d=0;d<t.attributes.length;d++)w[(y=t.attributes[d]).name]=y.value;
for(d in w)y=w[d],d==`dangerouslySetInnerHTML`?h=y:d==`children`||d in T||d==`value`&&`defaultValue`in T||d==`checked`&&`defaultChecked`in T||ie(t,d,null,y,a);
for(d in T)y=T[d],d==`children`?_=y:d==`dangerouslySetInnerHTML`?p=y:d==`value`?b=y:d==`checked`?x=y:c&&typeof y!=`function`||w[d]===y||ie(t,d,y,w[d],a);
p?(c||h&&(p.__html==h.__html||p.__html==t.innerHTML)||(t.innerHTML=p.__html),n.__k=[]):(h&&(t.textContent=``),(E==`foreignObject`||a==`http://www.w3.org/1998/Math/MathML`&&m.test(E))&&(a=`http://www.w3.org/1999/xhtml`),ee(u,_,n,r,i,a,o,s,o?o[0]:r.__k&&C(r,0),c,l),o&&o.some(v)),c&&E!=`textarea`||(d=`value`,E==`progress`&&b==null?t.removeAttribute(d):b==null||b===t[d]&&(E!=`progress`||b)||ie(t,d,b,w[d],a),d=`checked`,x!=null&&x!=t[d]&&ie(t,d,x,w[d],a))
}else w===T||c&&t.data==T||(t.data=T);
return t}
function D(t,n,r,i){try{typeof t==`function`?n?n.__x=t(n)||1:(i&&=i.__c||i.__e)&&(n=i.__x)&&(i.__x=null,typeof n==`function`?n():t(null)):t.current=n
}catch(t){e.__e(t,r)
}}
function de(t,n,r){var i
,a
,o
,s
;if(e.unmount&&e.unmount(t),!(i=t.ref)||i.current&&i.current!=t.__e||D(i,null,n,t),i=t.__c){if(i.componentWillUnmount)try{i.componentWillUnmount()
}catch(t){e.__e(t,n)
}i.__P=i.__n=null
}if(i=t.__k)for(s=0;s<i.length;s++)i[s]&&de(i[s],n,typeof t.type!=`function`||r&&!t.props.__P);
r||((i=t.__c)&&(i=i.__z)&&(a=se(i,o=[]))&&(i==t.__e&&o.some(v),v(a),v(i)),v(t.__e)),t.__e=t.__c=t.__=null
}
function fe(e,t,n){return this.constructor(e,n)}
function O(t,n){var r
,i
,a
,o
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=b(x,{children:[t]}),a=[],o=[],oe(n,n.__k,i||f,f,n.namespaceURI,i?null:n.firstChild?g.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),le(a,n.__k,o),n.__k.props.children=null
}
e={__e:function(e,t,n,r){for(var i
,o
,s
;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;
try{if((s=(o=i.constructor)&&o.getDerivedStateFromError)&&i.setState(o.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),s=1),s&&8&i.__g)return void(i.__g|=2)}catch(t){e=t
}}throw a=0,e}},t=0,n=function(e){return e!=null&&e.constructor===d},S.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=_({},this.state)),typeof e==`function`&&(e=e(_({},n),this.props)),e&&(_(n,e),this.__v&&(t&&this.__k.push(t),w(this)))
},S.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),w(this))
},S.prototype.render=x,r=[],a=0,o=function(e,t){return e.__v.__b-t.__v.__b},s=Symbol(),c=/(PointerCapture)$|Capture$/i,l=0,u={};
var k
,pe
,me
,he=Object.is
,ge=0
,_e=[]
,et=[]
,A=e
,tt=A.__r
,nt=A.diffed
,rt=A.__c
,it=A.unmount
;function at(e){var t=k++
;A.__h&&A.__h(pe,t,ge||e),ge=0;
var n=pe.__H||(pe.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function ot(e,t){var n=at(3)
;!A.__s&&_t(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,pe.__H.__h.push(n))
}
function st(e,t){var n=at(4)
;!A.__s&&_t(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,pe.__h.push(n))
}
function ct(e){return ge=5,j(function(){return{current:e}},[])}
function j(e,t){var n=at(7)
;return _t(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function lt(){for(var e=at(11)
,t=pe.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}
function ut(e){for(var t
,n=[]
,r=function(){try{ht(t)
}catch(r){e?A.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=et.shift();)r();
et=n
}
function dt(){var e
;do for(ut(1);e=_e.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(ht),t.__h.some(gt),t.__h=[]
}catch(n){t.__h=[],A.__e(n,e.__v)
}}while(et.length)}
A.__k=ut,A.__r=function(e){tt&&tt(e);
var t=e.__c
,n=t.__H
;n&&(pe==t?t.__h=[]:(n.__h.some(ht),n.__h.some(gt)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),pe=t,k=0
},A.diffed=function(e){nt&&nt(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&mt(_e.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),pe=null
},A.__c=function(e,t){t.some(function(e){try{e.__h.some(ht),e.__h=e.__h.filter(function(e){return!e.__||gt(e)})
}catch(t){e.__h=[function(){throw t}]
}}),rt&&rt(e,t)
},A.unmount=function(e){it&&it(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,mt(et.push(r))
}else ht(r)
}catch(e){t=e
}}),r.__H=void 0,t&&A.__e(t,r.__v))
};
var ft=typeof requestAnimationFrame==`function`
;function pt(e){var t=function(){clearTimeout(n),ft&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=ft&&requestAnimationFrame(t)
}
function mt(e){e!=1&&me==A.requestAnimationFrame||((me=A.requestAnimationFrame)||pt)(dt)
}
function ht(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function gt(e){e.__c=e.__()
}
function _t(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!he(t,e[n])})}
var en=Symbol.for(`preact-signals`)
;function tn(){if(sn>1)sn--;
else{var e
,t=!1
;for((function(){var e=dn
;for(dn=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();on!==void 0;){var n=on
;for(on=void 0,cn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&mn(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(cn=0,sn--,t)throw e}}
function nn(e){if(sn>0)return e();un=++ln,sn++;
try{return e()}finally{tn()
}}
var rn
,M=void 0
;function an(e){var t=M
,n=rn
;rn=M=void 0;
try{return e()}finally{M=t,rn=n
}}
var on=void 0
,sn=0
,cn=0
,ln=0
,un=0
,dn=void 0
,fn=0
;function pn(e){if(M!==void 0){var t=e.n
;if(t===void 0||t.t!==M)return t={i:0,S:e,p:M.s,n:void 0,t:M,e:void 0,x:void 0,r:t},M.s!==void 0&&(M.s.n=t),M.s=t,e.n=t,32&M.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=M.s,t.n=void 0,M.s.n=t,M.s=t),t}}
function N(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
N.prototype.brand=en,N.prototype.h=function(){return!0},N.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?an(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},N.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&an(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},N.prototype.subscribe=function(e){var t=this
;return I(function(){var n=t.value
;an(function(){return e(n)})
},{name:`sub`})},N.prototype.valueOf=function(){return this.value},N.prototype.toString=function(){return this.value+``},N.prototype.toJSON=function(){return this.value},N.prototype.peek=function(){var e=this
;return an(function(){return e.value})},Object.defineProperty(N.prototype,"value",{get:function(){var e=pn(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(cn>100)throw Error(`Cycle detected`);{let e=this
;sn!==0&&cn===0&&e.l!==un&&(e.l=un,dn={S:e,v:e.v,i:e.i,o:dn})
}this.v=e,this.i++,fn++,sn++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{tn()
}}}});
function P(e,t){return new N(e,t)}
function mn(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function hn(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function gn(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function _n(e,t){N.call(this,void 0,t),this.x=e,this.s=void 0,this.g=fn-1,this.f=4
}
_n.prototype=new N,_n.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===fn))return!0;if(this.g=fn,this.f|=1,this.i>0&&!mn(this))return this.f&=-2,!0;var e=M
;try{hn(this),M=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return M=e,gn(this),this.f&=-2,!0},_n.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}N.prototype.S.call(this,e)
},_n.prototype.U=function(e){if(this.t!==void 0&&(N.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},_n.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(_n.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=pn(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}});
function F(e,t){return new _n(e,t)}
function er(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){sn++;
var n=M
;M=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,tr(e),t}finally{M=n,tn()
}}}
function tr(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,er(e)
}
function nr(e){if(M!==this)throw Error(`Out-of-order effect`);gn(this),M=e,this.f&=-2;
try{8&this.f&&tr(this)
}finally{tn()
}}
function rr(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,rn&&rn.push(this)
}
rr.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},rr.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,er(this),hn(this),sn++;
var e=M
;return M=this,nr.bind(this,e)},rr.prototype.N=function(){2&this.f||(this.f|=2,this.u=on,on=this)
},rr.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||tr(this)
},rr.prototype.dispose=function(){this.d()
};
function I(e,t){var n=new rr(e,t)
;try{n.c()
}catch(e){throw n.d(),e}var r=n.d.bind(n)
;return r[Symbol.dispose]=r,r}
var ir
,ar
,or=typeof window<`u`&&!!window.__PREACT_SIGNALS_DEVTOOLS__
,sr=[]
;I(function(){ir=this.N
})();
function cr(t,n){e[t]=n.bind(null,e[t]||function(){})
}
function lr(e){if(ar){var t=ar
;ar=void 0,t()
}ar=e&&e.S()
}
function ur(e){var t=this
,r=e.data
,i=L(r)
;i.name=`ReactiveDom`,i.value=r;
var a=j(function(){for(var e=t
,r=t.__v
;r=r.__;)if(r.__c){r.__c.__$f|=4;
break}var a=F(function(){var e=i.value.value
;return e===0?0:!0===e?``:e||``})
,o=F(function(){return!Array.isArray(a.value)&&!n(a.value)})
,s=I(function(){if(this.N=mr,o.value){var t=a.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,c=t.__$u.d
;return t.__$u.d=function(){s(),c.call(this)
},[o,a]},[])
,o=a[0]
,s=a[1]
;return o.value?s.peek():s.value}
ur.displayName=`ReactiveTextNode`,Object.defineProperties(N.prototype,{constructor:{configurable:!0,value:y(x,null).constructor},type:{configurable:!0,value:ur},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),cr(`__b`,function(e,t){if(lr(),typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof N&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
}}e(t)
}),cr(`__r`,function(e,t){if(e(t),t.type!==x){lr();
var n
,r=t.__c
;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=function(e,t){var n
;return I(function(){n=this
},{name:t}),n.c=e,n}(function(e){return function(){var t
;or&&((t=this.y)==null||t.call(this)),e.__$f|=1,e.setState({})
}}(r),typeof t.type==`function`?t.type.displayName||t.type.name:``))),lr(n)
}}),cr(`__e`,function(e,t,n,r){lr(),e(t,n,r)
}),cr(`diffed`,function(e,t){lr();
var n
;if(typeof t.type==`string`&&(n=t.__e)){var r=t.__np
,i=t.props
,a=n.U
;if(a)for(var o
 in a){var s=a[o]
;s===void 0||r&&o in r||(s.d(),a[o]=void 0)
}if(r)for(var c
 in a||(a={},n.U=a),r){var l=a[c]
,u=r[c]
;l===void 0?(l=dr(n,c,u,i),a[c]=l):l.o(u,i)
}}e(t)
});
function dr(e,t,n,r){var i=t in e&&e.ownerSVGElement===void 0
,a=P(n)
;return{o:function(e,t){a.value=e,r=t
},d:I(function(){this.N=mr;
var n=a.value.value
;r[t]!==n&&(r[t]=n,i?e[t]=n:n!=null&&(!1!==n||t[4]===`-`)?e.setAttribute(t,n):e.removeAttribute(t))
})}}
cr(`unmount`,function(e,t){if(typeof t.type==`string`){var n=t.__e
;if(n){var r=n.U
;if(r)for(var i
 in n.U=void 0,r){var a=r[i]
;a&&a.d()
}}var o=t.__np
;if(o){var s=t.props
;for(var c
 in o)s[c]=o[c]
}t.__np=void 0
}else{var l=t.__c
;if(l){l.__$f|=8;
var u=l.__$u
;u&&(l.__$u=void 0,u.d());
var d=l.__$m
;if(d){l.__$m=void 0;
for(var f
;f=d.pop();)f[Symbol.dispose]&&f[Symbol.dispose]()
}}}e(t)
}),cr(`__k`,function(e){return an(e)}),cr(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),S.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function L(e,t){return j(function(){return P(e,t)},[])}
var fr=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function pr(){nn(function(){for(var e
;e=sr.shift();)ir.call(e)
})
}
function mr(){sr.push(this)===1&&(e.requestAnimationFrame||fr)(pr)
}
var hr={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,R=P(`en`)
,gr=P(null)
,_r=[`ar`,`fa`,`he`,`ur`]
,ei=`en`
,ti=[]
,ni=e=>`⁨${e}⁩`
;function ri(e,t={}){let n=P({code:`en`,texts:e})
,r=async r=>{let i=t[r]
;n.value=i?{code:r,texts:(await i()).default}:{code:`en`,texts:e}
}
;return ti.push(r),ei!==`en`&&r(ei).catch(()=>{}),(t,r={})=>{let{code:i,texts:a}=n.value
,o=a[t]??e[t]
;return function(e,t,n){return e.replace(/\{(\w+)\}/g,(e,r)=>{let i=t[r]
;return typeof i==`number`?new Intl.NumberFormat(n).format(i):i??e})}(typeof o==`object`?ii(o,i,r):String(o),r,i)}}
function ii(e,t,{count:n=0}){return e[new Intl.PluralRules(t).select(Number(n))]??e.other}
function ai(e,t){for(let n
 of e){let e=n.toLowerCase().split(/[-_]/)[0]??``
;if(t.includes(e))return e}return`en`}
var oi=(function(){let e=typeof document<`u`&&document.createElement(`link`).relList
;return e&&e.supports&&e.supports(`modulepreload`)?`modulepreload`:`preload`})()
,si=function(e,t){return new URL(e,t).href}
,ci={}
,li={}
,ui=function(e){return e.pathname.endsWith(`.css`)}
,di=function(e,t,n){if(t in e)return e[t];let r=n()
;if(!r){e[t]=void 0;
return}let i=r.then(()=>{e[t]=void 0
},n=>{throw delete e[t],n})
;return e[t]=i,i}
,z=function(e,t,n){let r=Promise.resolve()
;if(t&&t.length>0){let e
,i=document.querySelector(`meta[property=csp-nonce]`)
,a=i?.nonce||i?.getAttribute(`nonce`)
;r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r
;t=si(t,n);
let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url))
,o=ui(i)
;return di(ci,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};
let t=document.getElementsByTagName(`link`)
;for(let n=t.length-1
;n>=0;n--){let r=t[n]
;e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)
}}let t=o?e.styles:e.all
,n=o?li[i.href]:void 0
;if(!n&&t.has(i.href))return;let r=document.createElement(`link`)
;if(r.rel=o?`stylesheet`:oi,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete li[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(li[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)
}
;r.addEventListener(`load`,n),r.addEventListener(`error`,n)
})})}).filter(e=>e!==void 0))
}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0})
;if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}
return r.then(t=>{for(let e
 of t||[])e.status===`rejected`&&i(e.reason);
return e().catch(i)})}
,fi={ar:()=>z(()=>import(`./customer-ar.js`),[],import.meta.url),de:()=>z(()=>import(`./customer-de.js`),[],import.meta.url),es:()=>z(()=>import(`./customer-es.js`),[],import.meta.url),fr:()=>z(()=>import(`./customer-fr.js`),[],import.meta.url),it:()=>z(()=>import(`./customer-it.js`),[],import.meta.url),ja:()=>z(()=>import(`./customer-ja.js`),[],import.meta.url),nl:()=>z(()=>import(`./customer-nl.js`),[],import.meta.url),pl:()=>z(()=>import(`./customer-pl.js`),[],import.meta.url),pt:()=>z(()=>import(`./customer-pt.js`),[],import.meta.url),tr:()=>z(()=>import(`./customer-tr.js`),[],import.meta.url),zh:()=>z(()=>import(`./customer-zh.js`),[],import.meta.url)}
,pi=[`en`,...Object.keys(fi)]
,B=ri(hr,fi)
,mi=[`byte`,`kilobyte`,`megabyte`,`gigabyte`]
;function hi(e){let t=e<1e3?0:Math.min(3,Math.floor(Math.log2(e)/10)||1)
,n=e/1024**t
,r=t?`short`:`long`
,i={style:`unit`,unit:mi[t]??`byte`,unitDisplay:r,maximumFractionDigits:+(n<10)}
;return new Intl.NumberFormat(R.value,i).format(n)}
var gi={too_large:`refused.tooLong`,malformed_field:`refused.text`,session_closed:`refused.ended`,session_stopped:`refused.ended`,not_in_session:`refused.gone`,wrong_session:`refused.gone`,no_session:`refused.gone`,token_missing:`refused.gone`,token_bad:`refused.gone`,token_expired:`refused.gone`,too_fast:`refused.busy`,too_many:`refused.busy`,too_many_sessions:`refused.busy`,no_service:`refused.service`,identity_required:`refused.signIn`,identity_bad:`refused.signIn`,file_too_large:`refused.fileLarge`,files_full:`refused.fileFull`,too_many_files:`refused.fileFull`,file_type:`refused.fileType`,file_harmful:`refused.fileHarmful`,no_agent_yet:`refused.fileEarly`,files_off:`refused.files`,no_file_store:`refused.files`}
,_i=({code:e,limit:t=0})=>B(e&&gi[e]||`refused.other`,{size:hi(t)})
,ea=new Map
;function ta(e,t){let n=`${R.value} ${e}`
,r=ea.get(n)
;if(r)return r;let i=new Intl.DateTimeFormat(R.value,t)
;return ea.set(n,i),i}
var na={hour:`numeric`,minute:`2-digit`}
,V=e=>ta(`time`,na).format(new Date(e))
,ra=e=>ta(`full`,{dateStyle:`full`,timeStyle:`short`}).format(new Date(e))
;function ia(e,t){let n=e=>new Date(e).setHours(12,0,0,0)
;return Math.round((n(t)-n(e))/864e5)}
function aa(e,t=Date.now()){let n=ia(e,t)
;if(n===0||n===1)return function(e){let t=new Intl.RelativeTimeFormat(R.value,{numeric:`auto`}).format(e,`day`)
;return t.charAt(0).toLocaleUpperCase(R.value)+t.slice(1)}(-n);let r=new Date(e).getFullYear()===new Date(t).getFullYear()
,i={weekday:`long`,day:`numeric`,month:`long`}
;return ta(r?`day`:`year`,r?i:{...i,year:`numeric`}).format(new Date(e))}
var oa={day:86400,hour:3600,minute:60,second:1}
;function sa(e){let[t,n]=Object.entries(oa).find(([,t])=>e%t===0)??[`second`,1]
;return new Intl.NumberFormat(R.value,{style:`unit`,unit:t,unitDisplay:`long`}).format(e/n)}
var ca=e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`
;function la(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var ua=e=>la(e)>.179?`#000`:`#fff`
;function da(e,t){let[n,r]=[la(e),la(t)].sort((e,t)=>t-e)
;return(n+.05)/(r+.05)}
var fa=[255,255,255]
,pa=[0,0,0]
,ma=(e,t,n)=>e.map((e,r)=>e+((t[r]??0)-e)*n)
;function ha(e,t){let n=la(t)>.4?pa:fa
;for(let r=0
;r<1;r+=.04){let i=ma(e,n,r)
;if(da(i,t)>=4.6)return i}return n}
function ga(e,t){let n=function(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}(e)
;if(!n)return null;let r=t?[31,41,44]:fa
,i=ha(n,r)
,a=da(n,fa)>1.2&&da(n,fa)<3
,o=a?n:ha(n,fa)
,s=da(i,fa)>=4.5?fa:pa
;return{"--accent":ca(i),"--on-accent":ca(s),"--call":ca(o),"--on-call":ua(o),...a&&{"--fill":ca(n),"--on-fill":ua(n)},"--mine":ca(ma(n,r,.84))}}
function _a(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var eo=e=>20+Math.random()*Math.min(4e3,100*2**e)
,to=e=>new Promise(t=>setTimeout(t,e))
;function no(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var ro=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,io=e=>e===0||e===429||e>=500
,H=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return io(this.status)}
}
,ao=6e5
;function oo(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var so=class{constructor(e){this.clock=new ro,this.turn=0,this.uid=()=>_a(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?lo(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(oo(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new H(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=uo(p)
;if(f.ok)return v;throw new H(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:ao}
,a={id:this.uid(),...t().query}
;return fo(()=>r.signal?.aborted?co():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function co(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var lo=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;function uo(e){try{return e?JSON.parse(e):null}catch{return null}}
async function fo(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof H)||!e.retryable)throw e;t(e),await to(Math.max(e.retryAfterMs,eo(n)))
}}
var po=[1e3,2e3,2e3]
;function mo(e,t=()=>{}){let n=0
;return()=>{let r
;return new Promise((i,a)=>{let o=()=>{let e=po[n]
;e&&(r=setTimeout(s,e*(1+Math.random()/4)))
}
,s=()=>{n+=1,t(),e().then(i,e=>{e instanceof H&&e.retryable||a(e)
}),o()
}
;e().then(i,a),o()
}).finally(()=>clearTimeout(r))}}
var ho=200
,go=4e3
,_o=4
,es=4
,ts=5e3
,ns=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(go,Math.max(ho,_o*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>es?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*ts?!1:(this.refilledAt=t+ts,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(go,t-e)-this.responseTime)/4)
}
}
,rs={visible:1500,hidden:25e3}
,is={after:15e3,shortest:500,spread:2500}
,as=1
,os=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new ns(Math.random()),this.socket=null,this.second=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=no([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===as&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??rs.visible:rs.hidden}
schedule(){clearTimeout(this.timer),this.opened&&(this.timer=setTimeout(()=>this.check(this.pingAfter),this.watchdog.dueAt(this.pingAfter)-performance.now()))
}
check(e){let t=this.watchdog.poll(e,performance.now())
;t===`ping`&&this.send({op:`ping`}),t===`lost`&&this.drop(),t===`second`&&(this.closeSecond(),this.options.network.turn+=1,this.second=this.createSocket()),this.schedule()
}
createSocket(){let e=performance.now()
,{token:t,network:n,path:r}=this.options
,i=n.url(`/${r()}`).replace(/^http/,`ws`)
,a=[`holdfast.v1`,`bearer.${typeof t==`string`?t:t()}`]
,o=new(n.options.WebSocket??WebSocket)(i,a)
;return o.onerror=()=>{},o.onopen=()=>this.onOpen(o,e),o}
connect(){this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.socket=this.createSocket(),this.socket.onclose=({code:e})=>void this.drop(e);
let e=Math.min(8e3,1e3*2**Math.max(0,this.attempt-1))
;this.timer=setTimeout(()=>void this.drop(),e)
}
receive(e,t){this.lastReceivedAt=Date.now(),this.watchdog.received(t,performance.now()),this.closeSecond(),this.schedule(),!t.pong&&!(`board`in t)&&(this.lastActiveAt=this.lastReceivedAt),t.resume?this.migrate(e,Date.now()+t.resume.within_ms/2):this.options.onFrame(t)
}
migrate(e,t){this.socket===e&&(this.options.busy()&&Date.now()<t?setTimeout(()=>this.migrate(e,t),20):(this.closeSocket(),this.options.network.turn+=1,this.options.onDisconnect(),this.connect()))
}
onOpen(e,t){e===this.second&&(this.second=null,this.closeSocket(),this.options.onDisconnect()),this.socket=e,e.onmessage=({data:t})=>this.receive(e,JSON.parse(t)),e.onclose=({code:e})=>void this.drop(e),this.attempt=0,this.lastReceivedAt=Date.now(),this.opened=!0,this.watchdog.connected(t,performance.now()),this.schedule(),this.options.onConnect()
}
closeSecond(){this.second?.close(),this.second=null
}
closeSocket(){clearTimeout(this.timer),this.closeSecond();
let e=this.socket
;this.socket=null,this.opened=!1,e&&(e.onopen=e.onmessage=e.onclose=null,e.close())
}
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>is.after?is.shortest+Math.random()*is.spread:0}
async drop(e){let t=this.opened
,n=t&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),eo(this.attempt)+this.idleDelay()))
}
}
,ss=3e3
,cs=e=>`${e.seq} ${e.at} ${e.type}`
,ls=0
;function us(){return ls=Math.max(ls+1,Date.now()*1e3)}
var ds=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===cs(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,cs(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??_a)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:us(),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},ss),this.sendNext()
}
get busy(){return this.live&&this.inFlight!==null}
disconnected(){this.live=!1,this.inFlight=null
}
acknowledge({id:e,seq:t}){this.clearInFlight(e);
let n=this.outbox.find(t=>t.frame.id===e)
;n&&(n.state=`sent`,t!==void 0&&(n.seq=t),this.unpersist(n),n.frame.op!==`send`||t&&t<=this.seq)&&this.remove(n),this.changed()
}
reject(e){if(e.code===`rewound`)return this.rewind();let{id:t=``,status:n=0,code:r,retry_ms:i=0}=e
;this.clearInFlight(t);
let a=this.outbox.find(e=>e.frame.id===t)
;if(!a||a.state===`sent`)return this.changed();io(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
}
end(){for(let{frame:e,state:t}
of this.outbox)e.op===`send`&&t===`sending`&&this.reject({id:e.id,status:410,code:`session_closed`})
}
rewind(){this.disconnected(),this.seq=0,this.knownSeq=0,this.unverified=!1,this.fingerprints.clear();
for(let e
 of[`seq`,`shown`])this.options.store.remove(`${this.options.name}.${e}`);
for(let e
 of this.outbox.filter(e=>e.state!==`refused`))e.state=`sending`,e.frame.after&&(e.frame.after=0),this.persist(e);
this.options.onRewind()
}
remove(e){this.clearInFlight(e.frame.id),this.unpersist(e),this.outbox=this.outbox.filter(t=>t.n!==e.n),this.changed()
}
dispose(){let{name:e,store:t}=this.options
;this.disconnected(),clearTimeout(this.verifyTimer),this.isDisposed=!0,t.clear(`${e}.`)
}
sendNext(){if(!this.live||this.inFlight)return;let e=this.outbox.find(e=>e.state===`sending`)
;if(!e)return;this.inFlight=e.frame.id,e.tried||(e.tried=!0,this.persist(e));
let t=()=>this.inFlight===e.frame.id&&this.options.transmit(e.frame)
,{settled:n}=this.options.store
;n?n.then(t):t()
}
clearInFlight(e){this.inFlight===e&&(this.inFlight=null)
}
persist(e){this.isDisposed||this.options.store.set(`${this.options.name}.out.${e.n}`,e)
}
unpersist(e){this.options.store.remove(`${this.options.name}.out.${e.n}`)
}
changed(){this.options.onOutbox(this.outbox),this.sendNext()
}
}
;function fs(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}
var ps={send:`POST /v1/sessions/{session}/messages`,notice:`POST /v1/sessions/{session}/notices`,typing:`POST /v1/sessions/{session}/typing`,data:`POST /v1/sessions/{session}/data`,leave:`POST /v1/sessions/{session}/leave`,close:`POST /v1/sessions/{session}/close`}
,ms={waitSeconds:5,timeoutMs:8e3}
,hs=class{constructor(e){this.polling=!1,this.pollLoop=0,this.stopped=!1,this.wasBackground=!1;
let{thread:t,onState:n,onEnd:r}=e
;this.options=e,this.socket=new os({path:()=>(this.wasBackground=this.isBackground,`v1/sessions/${e.session}/ws?from=${t.from}${this.wasBackground?`&background=true`:``}`),token:e.token,network:e.network,onFrame:e=>this.receive(e),onConnect:()=>{this.polling=!1,t.resume(),n(`connected`),t.connected()
},onDisconnect:()=>{t.disconnected(),this.hasMoved||n(`reconnecting`)
},onEnd:e=>r(e===4001?`token`:`over`),onLost:e=>this.onLost(e),busy:()=>t.busy})
}
start(){this.options.onState(`connecting`),this.socket.start()
}
stop(){this.stopped=!0,this.polling=!1,this.socket.stop(),this.options.thread.disconnected()
}
reconnect(){this.polling?this.options.thread.connected():this.socket.reconnect()
}
probe(){this.socket.probe()
}
checkBackground(){this.hasMoved&&!this.polling&&this.socket.move()
}
get isBackground(){return!!this.options.network.options.isBackground?.()}
get hasMoved(){return this.isBackground!==this.wasBackground}
transmit(e){this.polling?this.post(e):this.socket.send(e)
}
receive(e){e.typing?this.options.onTyping(e.typing):fs(this.options.thread,e)
}
async onLost(e){if(this.polling)return to(3e4).then(()=>!0);if(this.options.onState(`reconnecting`),e<3||e%3!=0)return!0;try{await this.fetch(0)
}catch(e){return!this.stopIfFatal(e)}return this.stopped||this.poll(),!0}
stopIfFatal(e){return!(e instanceof H)||![401,403,404,410].includes(e.status)?!1:(this.stop(),this.options.onEnd(e.status===410?`over`:`token`),!0)}
async fetch(e){let{session:t,thread:n,token:r,network:i}=this.options
,a={from:n.seq,wait:e,limit:500,background:this.isBackground||void 0}
,o={token:r(),path:{session:t},query:a,timeoutMs:e?ms.timeoutMs:void 0}
,s=()=>i.call(`GET /v1/sessions/{session}/events`,o)
,c=await(e?s:mo(s,()=>i.turn++))().catch(e=>{throw e.code===`rewound`&&n.rewind(),e})
;for(let e
 of c.events)n.accept(e)
}
async poll(){let{thread:e,onState:t}=this.options
,n=++this.pollLoop
;this.polling=!0,t(`connected`),e.connected();
for(let e=0
;this.polling&&!this.stopped&&n===this.pollLoop;){try{await this.fetch(e?0:ms.waitSeconds),e=0
}catch(r){if(this.stopIfFatal(r)||n!==this.pollLoop)return;e+=1,t(`reconnecting`),await to(eo(e))
}e===0&&this.polling&&t(`connected`)
}}
async post(e,t=!1){let{session:n,thread:r,token:i}=this.options
,{op:a,...o}=e
,{id:s}=o
,{watchdog:c}=this.socket
,l=performance.now()
,u=()=>this.polling&&r.outbox.some(e=>e.frame.id===s&&e.state===`sending`)
,d=setTimeout(()=>!t&&u()&&c.spend(performance.now())&&this.post(e,!0),2*c.delay)
;try{let e=await this.options.network.request(ps[a]??``,{token:i(),path:{session:n},body:o})
;c.measure(l,performance.now()),t&&u()&&this.poll(),s&&r.acknowledge({...e,id:s})
}catch(e){if(!s||t||!(e instanceof H))return;let{status:n,code:i,message:a,retryAfterMs:o}=e
;r.reject({...e.details,id:s,status:n,code:i,detail:a,retry_ms:o})
}finally{clearTimeout(d)
}}
}
,gs=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
;function _s(e){let t=new Map(e.map(e=>[e.seq,e]))
;for(let n
 of e){let e=n.type===`message_edited`&&t.get(n.of)
;e&&e.type===`message`&&t.set(n.of,{...e,text:n.text}),n.type===`message_deleted`&&(t.delete(n.seq),t.set(n.of,{...n,seq:n.of,at:t.get(n.of)?.at??n.at}))
}return[...t.values()].sort((e,t)=>e.seq-t.seq)}
var ec=(e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``)
,tc=3e3
,nc=6e4
,rc=50
,ic=({reply:e,async:t})=>!!(e?.deferred||e?.parked||t&&e?.opens_at)
,ac=class{constructor(e,t){this.isQueued=!1,this.status=null,this.turn=0,this.load=e,this.onChange=t
}
follow(e){if(e.type===`joined`&&e.party.role===`agent`)return this.over();e.type===`queued`&&(this.isQueued=!0);
let t=e.type===`data`?Object.keys(e.set??{}):[]
,n=e.type===`message`&&this.status?.reply?.needs_message
;(t.includes(`system.deferred`)||t.includes(`customer.email`)||n||e.type===`queued`||e.type===`left`)&&this.schedule(rc)
}
over(){this.cancel(),this.isQueued=!1,this.status=null
}
cancel(){this.turn+=1,clearTimeout(this.timer)
}
schedule(e){this.cancel(),this.timer=setTimeout(()=>void this.read(),e)
}
async read(){let{turn:e}=this
,t=await this.load().catch(()=>null)
;if(e!==this.turn||(t&&t.state!==`online`?this.over():t&&(this.status=t),this.onChange(),e!==this.turn))return;let n=t&&ic(t)
;(!t||n||this.isQueued)&&this.schedule((n?nc:tc)+Math.random()*1e3)
}
}
,oc=30
,sc=8e3
,cc=class{constructor(e){this.mine=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new ds({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.mine.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.mine.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),sc))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
}
sendReceipt(e){e<=this.markedRead||!this.thread.live||(this.markedRead=e,this.thread.post({op:`notice`,kind:`read`,seq:e}))
}
dispose(){clearTimeout(this.flushTimer);
for(let e
 of this.typingTimers.values())clearTimeout(e);
this.thread.dispose()
}
redact({of:e,ranges:t,field:n}){this.eventList=this.eventList.map(r=>{if(r.seq!==e)return r;let{content:i,answer:a,...o}=r
,s=n===`text`?r:o
,c=n??`text`
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&ec(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),gs(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.mine.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.mine.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=oc?this.flush():this.flushTimer=setTimeout(()=>this.flush(),oc-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,lc=(e,t)=>e.by!==t&&(gs(e)||e.type===`notice`&&e.kind===`url`)
;function uc(e,t,n,r){let i=t.find(e=>e.type===`closed`)
,a=[]
;for(let o
 of t){let t=o.type===`left`&&o.party===n&&o.reason===`own`
,s=(r.get(o.by??0)?.role??`flow`)===`flow`
,c=i&&s&&o.at>=i.at
;t||o.by===n&&(gs(o)||o===i)?a=[]:o.seq>e&&lc(o,n)&&!c&&a.push(o)
}return a}
var dc=36e5
,fc=24*dc
,pc=300
,mc=2e3
,hc=6e4
;function gc(e,t){return e.add(t),()=>void e.delete(t)}
var _c=class{constructor(e,t){this.listeners=new Set,this.eventListeners=new Set,this.line=`connecting`,this.ended=``,this.step=``,this.questionSeq=0,this.eventCount=-1,this.isStopped=!1,this.settledSeq=0,this.lateRead=0,this.deviceRequests=Promise.resolve(),this.getSnapshot=()=>this.state,this.subscribe=e=>gc(this.listeners,e),this.publish=()=>{let{transcript:e,ended:t,step:n}=this
,{status:r,isQueued:i}=this.queue
,a=this.eventCount===e.eventList.length?this.state.events:_s(e.eventList)
,o=a.find(e=>e.seq===this.questionSeq)
;this.eventCount=e.eventList.length,this.state={events:a,parties:e.partyMap,outbox:e.thread.outbox.map(e=>({...e})),typists:e.typingMap,answers:e.answerMap,read:e.readUpTo,unread:this.findUnread(a),queue:i?{...r?.queue}:null,status:r,question:o?.type===`message`&&(n||!t)?o:null,step:n,connection:t||this.isStopped?`ended`:this.line,ended:t,storageFailed:this.client.store.hasFailed},el(this.listeners,void 0)
};
let{session:n,party:r}=t
,{network:i,store:a}=e
;this.session=n,this.party=r,this.client=e,this.visit=t,this.queue=new ac(()=>e.call(`GET /v1/sessions/{session}`,this.access),this.publish),this.transcript=new cc({session:n,store:a,uid:i.uid,isMe:e=>e.party===r,transmit:e=>this.connection.transmit(e),reconnect:()=>this.connection.reconnect(),probe:()=>this.connection.probe(),onEvent:e=>this.apply(e),onChange:this.publish}),this.connection=new hs({session:n,network:i,token:()=>t.token,thread:this.transcript.thread,onTyping:e=>this.transcript.setTyping(e),onState:e=>{this.line=e,e===`connected`&&this.settle(),this.publish()
},onEnd:e=>{this.step=``,this.ended||=e,e===`over`&&this.transcript.thread.end(),this.stop(),e===`over`&&this.pollReceipts(mc)
}}),a.onFailure=this.publish,this.connection.start(),this.renewal=setInterval(()=>this.renew(),dc),this.renew()
}
onEvent(e){return gc(this.eventListeners,e)}
get access(){return{token:this.visit.token,path:{session:this.session}}}
send(e,t){let{thread:n}=this.transcript
,r=n.post({op:`send`,text:e,...t})
;return this.isStopped&&(this.ended===`over`||this.ended===`reset`)&&n.end(),r}
answer(e,t){return this.send(e,{answer:t})}
discard(e){this.transcript.thread.remove(e)
}
setData(e){this.transcript.thread.post({op:`data`,set:e})
}
upload(e,t,n={}){return this.client.network.upload(`POST /v1/sessions/{session}/files`,()=>({...this.access,file:e,query:{name:t}}),{...n,onRetry:e=>{if(this.isStopped)throw e;n.onRetry?.(e)
}})}
async fileUrl(e){let t={token:this.visit.token,path:{session:this.session,seq:e}}
,{url:n}=await fo(()=>this.client.call(`GET /v1/sessions/{session}/files/{seq}`,t))
;return this.client.network.url(n)}
typing(e,t){this.transcript.thread.live&&this.connection.transmit({op:`typing`,on:e,...e?{preview:t}:{}})
}
markRead(){let{thread:e,eventList:t}=this.transcript
,n=t.filter(e=>lc(e,this.party)).pop()?.seq??0
;n>e.shown&&(e.shown=n),this.sendReceipt(n),this.recount()
}
checkBackground(){this.connection.checkBackground()
}
recount(){this.findUnread(this.state.events)!==this.state.unread&&this.publish()
}
registerDevice(e,t=this.visit.device??this.client.network.uid()){let n={token:this.visit.token,path:{session:this.session,device:t}}
;this.client.update(this.visit,{device:t});
let r=()=>this.client.call(`DELETE /v1/sessions/{session}/push/{device}`,n)
,i=()=>this.client.stored?.session===this.session||!this.isStopped
,a=()=>fo(async()=>{e&&i()&&await this.client.call(`PUT /v1/sessions/{session}/push/{device}`,{...n,body:e}),e&&i()||await r()
})
;return this.deviceRequests=this.deviceRequests.then(a,a),this.deviceRequests}
leave(e){this.transcript.thread.post({op:`leave`,then:e})
}
close(){this.transcript.thread.post({op:`close`})
}
async reopen(){let{client:e}=this
;return e.open(this.visit,await e.retry(()=>e.call(`POST /v1/sessions/{session}/reopen`,this.access)))}
async followUp(){let{client:e}=this
,t=e.watch()
,n=await e.call(`POST /v1/sessions/{session}/follow-up`,this.access)
;return n&&t()?e.open(this.visit,n):null}
forget(){this.client.forget(this.visit),this.transcript.dispose()
}
stop(){this.isStopped=!0,clearInterval(this.renewal),clearTimeout(this.receiptTimer),this.receiptTimer=void 0,this.connection.stop(),this.queue.over(),this.publish()
}
clear(){this.ended=`reset`,this.visit.token=this.step=``,this.transcript.dispose(),this.transcript.thread.outbox=[],this.transcript.clear()
}
apply(e){this.transcript.eventList.length===1&&(this.ended=this.step=``,this.settledSeq=0),this.settle(),e.type===`flow`&&(this.step=e.state===`begun`?e.step:``),(e.type===`closed`||e.type===`left`&&e.party===this.party)&&(this.ended=`over`),e.type===`message`&&e.content&&!/link|media/.test(e.content.type)&&(this.questionSeq=e.seq),e.type===`message`&&e.by===this.party&&(this.questionSeq=0),this.ended||this.isStopped?this.queue.over():this.queue.follow(e),e.type===`joined`&&this.publish(),el(this.eventListeners,e)
}
settle(){clearTimeout(this.settleTimer),this.settleTimer=setTimeout(()=>{let{seq:e,shown:t}=this.transcript.thread
;this.settledSeq=e,t<=e&&this.sendReceipt(t),this.recount()
},pc)
}
sendReceipt(e){let{transcript:t,party:n}=this
;if(this.ended||t.sendReceipt(e),this.ended!==`over`)return;let[r]=uc(Math.max(this.lateRead,t.storedRead),_s(t.eventList),n,t.partyMap)
;if(!r||r.seq>e)return;this.lateRead=e;
let i={...this.access,body:{id:`read-${e}`,kind:`read`,seq:e},keepalive:!0}
;this.client.call(`POST /v1/sessions/{session}/notices`,i).catch(()=>this.lateRead=0)
}
pollReceipts(e){this.receiptTimer=setTimeout(async()=>{this.state.unread.length&&(globalThis.document?.hidden||await this.connection.fetch(0).catch(()=>{}),this.receiptTimer&&this.pollReceipts(Math.min(1.2*e,hc)))
},e),Object(this.receiptTimer).unref?.()
}
findUnread(e){let{markedRead:t,thread:n,partyMap:r}=this.transcript
,i=uc(Math.max(t,n.shown),e,this.party,r).filter(({seq:e})=>e<=this.settledSeq)
,a=this.state?.unread
;return a?.length===i.length&&i.every((e,t)=>e===a[t])?a:i}
async renew(){let{issued:e=0,expires_at:t}=this.visit
;if(Date.now()<Math.min(e+fc,Date.parse(t)-fc))return;let n=await this.client.call(`POST /v1/sessions/{session}/token`,this.access).catch(()=>null)
;n&&this.visit.token&&this.client.update(this.visit,{...n,issued:Date.now()})
}
}
;function el(e,t){for(let n
 of e)queueMicrotask(()=>e.has(n)&&n(t))
}
function tl(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}}
var nl=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,rl=class{constructor(e,t){this.area=tl(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||nl(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{nl(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&nl(r,e,n.getItem(e))).catch(this.fail))
}
get(e){try{return JSON.parse(this.area.getItem(this.prefix+e)??`null`)}catch{return null}}
set(e,t){this.write(this.prefix+e,JSON.stringify(t))
}
remove(e){this.write(this.prefix+e,null)
}
clear(e){for(let t
 of this.keys(e))this.remove(t)
}
keys(e){return Array.from({length:this.area.length},(e,t)=>this.area.key(t)??``).filter(t=>t.startsWith(this.prefix+e)).map(e=>e.slice(this.prefix.length))}
}
;function il(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var al=e=>!!e?.session
;function ol(e,t,n){let{key:r,contact:i,data:a,invitation:o,resume:s,continues:c,invited:l=``}=t
;if(s)return e(`POST /v1/sessions/{session}/resume`,{path:{session:l},body:{token:s}});let[u,d,f]=[t.nick,t.text,t.identity].map(e=>e||void 0)
,p={"Idempotency-Key":r}
;return c&&d?e(`POST /v1/sessions/{session}/continue`,{path:{session:l},token:c,header:p,body:{text:d}}):o?e(`POST /v1/sessions/{session}/join`,{path:{session:l},header:p,body:{invitation:o,nick:u}}):e(`POST /v1/sessions`,{header:p,body:{service:n,nick:u,text:d,contact:i,data:a,identity:f}})}
var sl=3e3
,cl=32
,ll=`unknown`
,ul=new WeakMap
,dl=new Set
;function fl(e){let{urls:t,service:n,name:r=n,storage:i,crypto:a=globalThis.crypto,...o}=e
,s=(e,t,n)=>{if(!t)throw TypeError(`Holdfast: ${e} must be ${n}`)}
;s(`urls`,t?.[0]&&t.every?.(e=>/^https?:\/\/[^?#\s]+$/.test(e)),`a list of HTTP URLs`),s(`service`,n?.trim?.(),`a name`),s(`name`,r?.trim?.(),`a name`),s(`storage`,!i||!!i.setItem&&(`key`in i||i.getAllKeys),`like localStorage or AsyncStorage`),s(`crypto`,a?.getRandomValues,`an object with getRandomValues`);
let c={fetch:globalThis.fetch,WebSocket:globalThis.WebSocket,identity:s,onRetry:s,isBackground:s}
;for(let e
 of Object.keys({...c,...o}))s(e,e in c,`a known option`),s(e,typeof(o[e]??c[e])==`function`,`a function`);
return new ml(e)}
var pl=e=>e?il(e):``
,ml=class{constructor(e){this.turn=0,this.options=e,this.network=new so(e),this.call=this.network.call,this.clock=this.network.clock;
let{storage:t}=e
,n=t&&ul.get(t)
;n?.hasFailed||n?.reload(),this.store=n??new rl(t??`localStorage`,`holdfast.`),t&&this.store.settled&&ul.set(t,this.store),this.name=e.name??e.service,this.key=`visit.${this.name}`
}
visits(){return new Map(this.store.keys(`visit.`).map(e=>[e.slice(6),this.store.get(e)]))}
async owner(){await this.store.settled;
let e=this.stored
;if(!e||(e.subject??ll)!==ll)return e?.subject??``;let t=e.session?void 0:pl(e.identity)
;for(let n=0
;e.session&&t===void 0&&n<cl;n+=1){let n={token:e.token,path:{session:e.session}}
,r=await fo(()=>this.call(`GET /v1/sessions/{session}`,n)).catch(()=>null)
;t=r?r.identity_hash:ll
}return t??=ll,this.stored?.key===e.key&&this.store.set(this.key,{...this.stored,subject:t}),t}
service(e){return fo(()=>this.call(`GET /v1/services/{service}`,{path:{service:this.options.service},query:{language:e}}))}
async start(e={}){let t=await this.identify()
;if(this.creation)throw Error(`Holdfast: start is in progress`);this.forget();
let n={...e,key:this.network.uid(),identity:t,subject:pl(t)}
;return this.store.set(this.key,n),this.create(n)}
async resume({preferStored:e=!1,anyOwner:t=!1}={}){let n=await this.identify()
,{service:r}=this.options
,[i,a]=[this.stored,pl(n)]
;if(this.unregister(),i&&i.subject!==``&&!n&&!t)return this.stop(),null;if(i&&!al(i))return this.create(i);if(n&&(!i||Date.parse(i.expires_at)<Date.now())){let e=await this.retry(async e=>(e&&(n=await this.refresh(a)??n),this.call(`POST /v1/sessions/current`,{body:{service:r,identity:n??``}}))).catch(e=>{if(e.status!==405)throw e})
;if(this.stored?.key!==i?.key)return this.resume();if(e)return this.open({key:this.network.uid(),...i,subject:a},e)}else if(n&&i&&!e){let e=this.watch()
,t=await this.findSuccessor(i,n).catch(()=>null)
;e()||co();
let r=this.store.keys(`session.${i.session}.out.`).map(e=>this.store.get(e))
,o=t?.session!==i.session&&r.some(e=>e?.frame?.text)
;if(t&&!o&&this.stored?.token===i.token)return this.open({...i,subject:a},t);if(JSON.stringify(this.stored)!==JSON.stringify(i))return this.resume({preferStored:!0})}return i&&this.open({...i,subject:a||i.subject})}
async reset(e){let{store:t,current:n}=this
;(!e||e.includes(this.name))&&(this.stop(),n?.clear()),t.settled&&await t.settled;
for(let n
 of e??this.visits().keys()){let r=t.get(`push.${n.startsWith(`invited.`)?this.options.service:n}`)
,{session:i,token:a,device:o=r?.device}=t.get(`visit.${n}`)??{}
;i&&o&&t.set(`unregister.${i}`,{token:a,path:{session:i,device:o}}),t.remove(`visit.${n}`),e&&t.set(`reset.visit.${n}`,this.network.uid())
}let r=[...this.visits().values()].map(e=>e?.session)
;for(let e
 of t.keys(`session.`))r.includes(e.split(`.`)[1])||t.remove(e);
e||t.set(`reset.all`,this.network.uid());
for(let e
 of dl)e();
this.unregister(),await t.settled
}
stop(){this.turn+=1,this.current?.stop(),this.stopListening?.(),this.current=this.creation=void 0
}
setActive(e){this.network.isActive=e,e&&this.wake()
}
wake(){this.current?.connection.probe()
}
get stored(){let e=this.store.get(this.key)
;return e?.key?e:null}
forget(e=this.stored){this.stop(),this.store.clear(`session.${e?.session}.`),this.stored?.key===e?.key&&this.store.remove(this.key)
}
update(e,t){let{stored:n}=this
;Object.assign(e,t),n?.session===e.session&&this.store.set(this.key,{...n,...t})
}
open(e,t){let n=t?{...e,...t,issued:Date.now()}:e
;if(JSON.stringify(this.stored)!==JSON.stringify(n)&&(this.stored??n).key===n.key&&this.store.set(this.key,n),!t&&this.current?.session===n.session)return this.current;this.current&&this.stop(),e.session!==n.session&&this.store.clear(`session.${e.session}.`);
let[r,i]=[new _c(this,n),this.watch()]
,a=()=>{if(i())return r.recount();this.forget(n),r.clear()
}
,o=no([`storage`,`pageshow`],a)
;return dl.add(a),this.stopListening=()=>dl.delete(a)&&o(),this.current=r,r}
async retry(e){let t=this.watch()
,n=0
,r=await fo(mo(async()=>t()?e(n++>0):co(),()=>this.network.turn++),this.options.onRetry)
;return t()?r:co()}
watch(){let e=()=>`${this.turn} ${this.store.get(`reset.all`)} ${this.store.get(`reset.${this.key}`)}`
,t=e()
;return()=>e()===t}
async identify(){let{turn:e}=this
;await this.store.settled;
let t=this.watch()
,n=await this.options.identity?.()||void 0
;e===this.turn&&t()||co();
let{stored:r}=this
;return n&&r&&r.subject!==``&&r.subject!==pl(n)&&await this.reset([...this.visits()].flatMap(([e,t])=>t?.subject===r.subject?e:[])),n}
async findSuccessor({session:e,token:t,party:n},r){let i=sl
,a=await this.call(`GET /v1/sessions/{session}`,{token:t,path:{session:e},timeoutMs:i}).then(({state:e,parties:t})=>e===`online`&&t.some(e=>e.party===n),e=>e.retryable)
,o={service:this.options.service,identity:r}
;return a?null:this.call(`POST /v1/sessions/current`,{body:o,timeoutMs:i})}
async refresh(e){try{let t=e&&await this.options.identity?.()
;return t&&pl(t)===e?t:void 0}catch{throw new H(0)}}
create(e){let{key:t,subject:n,contact:r,invitation:i,text:a}=e
,{turn:o}=this
;return this.creation??=this.retry(async()=>(await this.store.settled,ol(this.call,{...e,identity:await this.refresh(n)??e.identity},this.options.service))).then(e=>{this.creation=void 0;
let o=this.open({key:t,subject:n,email:r?.email},e)
;return i&&a&&o.send(a),o},t=>{throw o===this.turn&&this.forget(e),t}),this.creation}
unregister(){for(let e
 of this.store.keys(`unregister.`)){let t=()=>this.store.remove(e)
,n={...this.store.get(e),keepalive:!0}
;fo(()=>this.network.request(`DELETE /v1/sessions/{session}/push/{device}`,n)).then(t,t)
}}
}
,hl=new rl(`localStorage`,`holdfast.`)
,gl=()=>hl.set(`hasWidget`,!0)
;function _l(e){hl.get(`hasWidget`)||hl.remove(e)
}
var eu=new URLSearchParams(location.search)
,tu=function(){let e=new URLSearchParams(location.hash.slice(1))
,t=e.get(`session`)??``
,n=[`invitation`,`resume`,`unsubscribe`,`rate`].find(t=>e.has(t))
,r=n?`link.invited.${t}/${n}`:history.state?.link
;if(!r)return e;if(window.addEventListener(`pageshow`,({persisted:e})=>{e&&_l(r),e&&!hl.get(r)&&(document.body.replaceChildren(),location.reload())
}),n)return hl.set(r,`${e}`),history.replaceState({link:r},``,`${location.pathname}${location.search}#${new URLSearchParams({session:t})}`),e;let[i]=performance.getEntriesByType(`navigation`)
;return i?.type!==`reload`&&_l(r),new URLSearchParams(hl.get(r)??``)}()
,nu=tu.get(`invitation`)
,ru=tu.get(`session`)
;function iu(e){let t=tu.get(e)
;return ru&&t?{session:ru,token:t}:null}
var U={service:eu.get(`service`)?.trim()||`support`,title:eu.get(`title`)??``,language:eu.get(`language`)??``,accent:eu.get(`accent`)??``,theme:eu.get(`theme`)??``,invited:nu&&ru?{invitation:nu,session:ru}:null,resume:iu(`resume`),unsubscribe:iu(`unsubscribe`),rate:iu(`rate`),score:Number(tu.get(`score`)),notify:tu.has(`notify`)}
,au=[U.language.replace(`_`,`-`),...navigator.languages].filter(Boolean)
,ou=window.parent!==window
,su=ou?void 0:window.HoldfastHost
,cu=ou||!!su
,lu=Symbol.for(`pv`)
,uu=0
;function W(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:lu,__v:--uu,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var G=e=>({size:t,mirror:n,class:r})=>W(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,du=G(()=>W(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,fu=G(()=>W(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,pu=G(()=>W(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,mu=G(()=>W(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,hu=G(()=>W(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,gu=G(()=>W(x,{children:[W(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),W(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,_u=G(()=>W(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,ed=G(()=>W(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,td=G(()=>W(x,{children:[W(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),W(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,nd=G(()=>W(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,rd=G(()=>W(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,id=G(()=>W(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,ad=G(()=>W(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,od=G(()=>W(x,{children:[W(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),W(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,sd=G(()=>W(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,cd=G(()=>W(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,ld=G(()=>W(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
;function K({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return W(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&W(r,{}),a]})}
function ud({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=lt()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return W(`div`,{class:`labelled`,children:[W(`label`,{class:`label`,for:u,children:[e,` `,t&&W(`span`,{class:`soft`,children:t})]}),i?W(`select`,{...f,...c,children:[a!==void 0&&W(`option`,{value:``,children:a}),i.map(e=>W(`option`,{value:e.value,children:e.label},e.value))]}):r?W(`textarea`,{rows:r,dir:`auto`,...f,...c}):W(`input`,{dir:`auto`,...f,...c}),n&&W(`p`,{class:`trouble`,id:d,children:n})]})}
function dd({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return W(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?W(n,{}):i})}
var fd=1e3
,pd=5e3
,md=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),pd),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+fd-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,hd=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function gd(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=ct(null)
,l=ct(r)
;l.current=r;
let u=j(()=>new md((e,t)=>l.current?.(e,t)),[])
,d=t.value
;st(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),hd||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d,!e.box]),ot(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let r=(c.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),u.stop(),n(r),c.current?.focus())
}
,p=e=>{i?.(e)||e.key!==`Enter`||e.shiftKey||e.isComposing||e.keyCode===229||(e.preventDefault(),f())
}
;return W(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,e.box?.(p,e=>u.typed(e))??W(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??B(`write.label`),placeholder:e.hint??B(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:p}),o??W(K,{type:`submit`,primary:!0,iconLabel:B(`write.send`),icon:ad,class:`send`})]})}
var _d=new Map
,ef=new rl(`sessionStorage`,`holdfast.tab.`)
;function tf(e,t){let n=e.prefix+t
,r=_d.get(n)
;if(r)return r;let i=P(ef.get(n)??e.get(t)??``)
;return I(()=>{ef.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),_d.set(n,i),i}
var nf=(e,t)=>e.keys(``).some(n=>t(e.prefix+n))||ef.keys(``).some(e=>t(e)&&ef.get(e))
;function rf(e){for(let[t,n]
of _d)e(t)&&(n.value=``);
for(let t
 of ef.keys(``).filter(e))ef.remove(t)
}
function af(e){return e.type===`message`?cf(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var of={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,sf=({kind:e})=>of[e]??!0
;function cf({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var lf=({at:e,sent_at:t})=>t&&t<e?t:e
;function uf({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=ct(null)
,a=!e||!!r?.limits.value?.allowed
,o=ct(n)
;return o.current=n,ot(()=>void r?.loadLimits(),[r]),ot(()=>{let e=i.current?.closest(`section, dialog`)
;return e?ff(e,o):void 0},[r,a]),a?W(x,{children:[W(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(df(e)),e.value=``
}}),W(K,{bare:!0,small:t,class:`attach`,iconLabel:B(`file.send`),icon:ed,onClick:()=>i.current?.click()})]}):null}
var df=e=>[...e?.files??[]]
;function ff(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=df(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=df(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}
function pf({files:e,onRemove:t}){return W(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>W(`span`,{class:`chip`,children:[W(`bdi`,{class:`cut`,children:e.name}),hi(e.size),W(K,{bare:!0,small:!0,icon:rd,iconLabel:B(`file.cancel`,{file:ni(e.name)}),onClick:()=>t(n)})]},n))})}
var mf=[410,413,415,422]
;function hf({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?W(`div`,{class:`pending files`,role:`group`,"aria-label":B(`file.pending`),children:n.uploads.value.map(n=>W(gf,{upload:n,model:e,explain:t},n.id))}):null}
function gf({upload:{id:e,file:t,sent:n,audience:r,error:i},model:a,explain:o=_i}){let s=ni(t.name)
,c=()=>a.files?.cancel(e)
;return W(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[W(`div`,{class:`what file`,children:[W(sd,{size:`large`}),W(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&W(K,{bare:!0,small:!0,class:`drop`,iconLabel:B(`file.cancel`,{file:s}),icon:rd,onClick:c}),!i&&W(`progress`,{max:t.size||1,value:n,"aria-label":B(`file.progress`,{file:s})})]}),i?W(`div`,{class:`why`,role:`alert`,children:[W(`p`,{children:o(i)}),!mf.includes(i.status??0)&&W(K,{onClick:()=>a.files?.retry(e),children:B(`file.again`)}),W(K,{bare:!0,onClick:c,children:B(`talk.throwAway`)})]}):W(`span`,{class:`at`,children:t.size>0&&B(`file.sent`,{sent:hi(n),all:hi(t.size)})})]})}
function _f({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ep(e,{picked:t=[],values:n={}}){let r=_f(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
function tp(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function np(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
var rp=import.meta.url
,ip=new URL(`..`,rp)
,ap=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,op=String.raw`\p{sc=Latin}\d`
,sp=`[${op}-]{1,63}`
,cp=String.raw`[${op}][${op}._%+'-]{0,63}@(?:${sp}\.){1,8}\p{sc=Latin}{2,24}`
,lp=RegExp(`(${ap})|${cp}`,`giu`)
,up=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,dp=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${up}`,`iu`)
,fp=200
,pp={")":`(`,"]":`[`,"}":`{`}
;function mp(e){let t=dp.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):pp[r]&&i.pop()?.bracket!==pp[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function hp(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var gp=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,_p=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,em=e=>new URL(hp(e)??`about:blank`).hostname.replace(/^www\./,``)
;function tm(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(cp,`gu`))?.some(e=>e!==o))return!0;let s=em(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&nm(a).some(e=>typeof e!=`string`&&em(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(gp)??[]).some(e=>!_p.test(e)&&!`.${s}`.endsWith(`.${em(`https://${e}`)}`))}
function nm(e){let t=[]
,n=0
;lp.lastIndex=0;
for(let r=0
;r<fp;r+=1){let r=lp.exec(e)
;if(!r)break;let i=r[1]?mp(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:hp(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,lp.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var rm=P(null)
,im=8
,am
;async function om(){for(let e=0
;e<im&&!rm.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,ip).href
;try{rm.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}am=void 0
}
function sm({href:e,dir:t,children:n}){return W(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function cm({text:e}){return W(x,{children:j(()=>nm(e),[e]).map((e,t)=>typeof e==`string`?e:W(sm,{href:e.href,dir:`ltr`,children:e.text},t))})}
function lm(e,t=!1){if(typeof e==`string`)return t?e:W(cm,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?hp(e.href??``):null
;if(n===`hr`)return W(`hr`,{});if(a&&tm(dm(e),a)){let t=W(sm,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[dm(e),` (`,t,`)`]}let o=r.map(e=>lm(e,t||a!==null))
;return a?W(sm,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===dm(e)?o:[o,` (${e.href})`]:y(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function um({text:e,markdown:t}){let n=t?rm.value?.parse:void 0
;return W(`div`,{class:`text`,dir:`auto`,children:j(()=>n?.(e)?.map(e=>lm(e))??W(cm,{text:e}),[e,n])})}
var dm=e=>typeof e==`string`?e:e.children.map(dm).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,fm=e=>rm.value?.parse(e)?.map(dm).join(``).trim()??e
;function pm({model:e,onEdit:t,explain:n=_i,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return W(`div`,{class:`pending`,id:a,role:`group`,"aria-label":B(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return W(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[W(`div`,{class:`what`,...s?{tabIndex:0}:{},children:W(`p`,{class:`text`,dir:`auto`,children:W(cm,{text:a.frame.content?tp(o,a.frame.content):o})})}),s?W(mm,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):W(`span`,{class:`at state`,children:[W(gu,{size:`small`}),B(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function mm({entry:e,reason:t,model:n,onEdit:r}){return W(`div`,{class:`why`,role:`alert`,children:[W(`p`,{children:t}),e.frame.text!==void 0&&W(K,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:B(`talk.takeBack`)}),W(K,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:B(`talk.throwAway`)})]})}
var hm={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function gm(e){return ni(e?.nick||B(`talk.someone`))}
var _m=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:B(e,{name:gm(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return B(`talk.retracted`);case`closed`:return B(hm[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?B(`talk.renamed`,{name:ni(e.nick)}):e.kind===`file`?B(`talk.file`,{name:gm(t.party(e.by)),file:ni(e.name)}):(e.kind,null);default:return e.type,null}}
;function eh({model:e}){return W(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return W(`div`,{class:`message theirs last ${r?.role??``}`,children:[W(dd,{name:r?.nick??``,highlighted:r?.role!==`customer`}),W(`div`,{class:`what`,children:[W(`div`,{class:n?`author`:`unseen`,children:B(`talk.typing`,{name:gm(r)})}),n?W(`span`,{class:`preview`,dir:`auto`,children:n}):W(`span`,{class:`dots`,"aria-hidden":`true`,children:[W(`i`,{}),W(`i`,{}),W(`i`,{})]})]})]},t)})})}
function th({label:e,by:t,model:n}){return e?W(`p`,{class:`author`,children:e}):W(`span`,{class:`unseen`,children:[n.isMine(t)?B(`talk.you`):gm(n.parties.value.get(t??0)),`: `]})}
function nh({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=np(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>W(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&W(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?W(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&ah(()=>n({picked:t}))(e)
},children:[c(e=>W(`label`,{class:`reply`,children:[W(`input`,{type:`checkbox`,name:`picked`,value:e.id}),W(rh,{item:e})]},e.id)),W(K,{type:`submit`,primary:!0,children:o||B(`write.send`)})]}):W(`div`,{class:`rich`,children:c(e=>W(`button`,{type:`button`,class:`reply`,onClick:ah(()=>n({picked:[e.id??``]})),children:[W(rh,{item:e}),W(_u,{mirror:!0})]},e.id))}):W(x,{children:c(e=>W(ih,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var rh=({item:{title:e,text:t}})=>W(`span`,{class:`grow`,dir:`auto`,children:[W(`b`,{children:e}),t&&W(`span`,{class:`soft`,children:t})]})
;function ih({item:e,isPicked:t}){return W(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&W(pu,{size:`small`}),e.title]})}
var ah=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function oh({content:e,pictures:t}){return W(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>W(`div`,{class:`slide`,children:[t&&W(uh,{url:i??(e.type===`media`?a:void 0)}),a?W(lh,{url:a,title:n||ch(a)}):W(sh,{title:n,file:o}),r&&W(`span`,{class:`soft`,dir:`auto`,children:W(cm,{text:r})})]},s))})}
var sh=({title:e,file:t})=>W(`span`,{class:`row`,"data-file":t,children:[W(sd,{}),W(`b`,{dir:`auto`,children:e})]})
,ch=e=>{let t=hp(e)
;return t?new URL(t).host:e}
;function lh({url:e,title:t}){return/^https:\/\//i.test(e)?W(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[W(td,{size:`small`}),W(`span`,{class:`grow`,dir:`auto`,children:t}),W(_u,{mirror:!0})]}):W(`span`,{dir:`auto`,children:t})}
function uh({url:e}){return!e||!/^https:\/\//i.test(e)?null:W(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var dh={email:`email`,phone:`tel`,date:`date`}
,fh={email:`email`,phone:`tel`}
,ph=({at:e=``,minutes:t})=>t?`${V(e)} – ${V(Date.parse(e)+t*6e4)}`:V(e)
,mh={quick_replies:nh,list:nh,time:function({content:e,given:t,pick:n}){return W(`div`,{class:`rich`,children:np(e.items,({at:e=``})=>aa(e)).map(([e,r])=>W(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[W(`b`,{class:`section`,children:e}),r.map(e=>n?W(`button`,{type:`button`,class:`reply`,title:ra(e.at??``),onClick:ah(()=>n({picked:[e.id??``]})),children:ph(e)},e.id):W(ih,{item:{title:ph(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return W(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>W(`li`,{class:`slide`,children:[r&&W(uh,{url:a}),W(`b`,{dir:`auto`,children:e}),i&&W(`span`,{class:`soft`,dir:`auto`,children:W(cm,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?W(lh,{url:i,title:r},r):n?W(`button`,{type:`button`,class:`reply`,onClick:ah(()=>n({picked:[e]})),children:r},e):W(ih,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?W(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&ah(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>W(ud,{name:e,label:t,hint:n??(i?void 0:B(`form.optional`)),required:i,type:dh[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:fh[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:B(`form.choose`)},e)),W(K,{type:`submit`,primary:!0,children:i||B(`write.send`)})]}):W(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>W(`div`,{children:[W(`dt`,{dir:`auto`,children:n}),W(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:oh,media:oh}
;function hh({content:e,given:t,pick:n,pictures:r=!1}){let i=mh[e.type]
;return i?W(i,{content:e,given:t,pick:n,pictures:r}):null}
function gh({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return W(hh,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:W(hh,{content:r,given:o,pick:s?void 0:e=>n(ep(r,e),{to:i,...e}),pictures:!0})}
var _h=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function eg(e){let t=e.split(`

`)
,n=[]
;for(;_h.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var tg=`↩ `
,ng=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function rg({text:e}){let t=e=>W(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>W(`td`,{children:W(cm,{text:e})},t))})
;return W(`div`,{class:`text`,dir:`auto`,children:e.split(ng).map((e,n)=>n%2==1&&/\S\t/.test(e)?W(`table`,{children:W(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):W(cm,{text:e},n))})}
function ig({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=a?a.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?eg(l):[l,``]
;return W(x,{children:[c&&!s?W(rg,{text:l}):W(um,{text:d,markdown:s}),((i=f)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(tg)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>W(`div`,{class:`forwarded`,children:[W(um,{text:e,markdown:!1}),t.text&&W(um,{...t})]},n)),a&&W(`p`,{class:`original`,children:n(a.until)})]})}
var ag=({at:e})=>W(`time`,{dateTime:e,title:ra(e),children:V(e)})
;function og({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return W(cg,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&W(gh,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
;return W(`div`,{class:`message ${s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?W(dd,{name:l?.nick??``,highlighted:!f,...f?{icon:od}:{}}):W(`span`,{class:`face none`})),W(`div`,{class:`what`,children:[W(th,{label:i,by:o.by,model:t}),W(ig,{event:o,model:t,original:a,shown:u?tp(o.text,u):cf(o)}),!n&&d]}),n&&d,W(`span`,{class:`at`,children:[s&&W(sg,{seq:o.seq,model:t}),W(ag,{at:lf(o)})]})]})}
function sg({seq:e,model:t}){let n=t.read.value>=e
;return W(x,{children:[W(n?hu:pu,{size:`small`}),W(`span`,{class:`mark`,children:B(n?`talk.read`:`talk.sent`)})]})}
function cg({event:e,to:t,...n}){return W(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[W(mu,{}),W(`div`,{class:`what`,children:[W(`b`,{children:t}),W(ig,{event:e,...n})]}),W(`span`,{class:`at`,children:W(ag,{at:lf(e)})})]})}
function lg({event:e,model:t}){let{url:n}=e
;return W(`p`,{class:`event`,"data-seq":e.seq,children:[B(`talk.shared`,{name:t.isMine(e.by)?B(`talk.you`):gm(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?W(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):W(`span`,{dir:`auto`,children:n})]})}
var ug=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function dg({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:s,bytes:c,mime:l,seq:u,by:d,at:f}=e
,p=t.isMine(d)
,m=L(!1)
,h=()=>t.files?.link(u,!0).then(({url:e})=>{m.value=!1,location.assign(`${e}?download=1`)
},()=>m.value=!0)
,g=ug.includes(l)&&!!t.files&&!m.value
;return W(`div`,{class:`message shared last ${r?`whisper`:p?`mine`:`theirs ${t.party(d)?.role??``}`}`,"data-seq":u,"data-id":e.id,children:[r&&W(mu,{}),!r&&!p&&W(dd,{name:t.party(d)?.nick??``,highlighted:!0}),W(`div`,{class:`what ${g&&!n?`picture`:`file`}`,children:[r?W(`b`,{children:r}):W(th,{label:i,by:d,model:t}),n?W(`p`,{class:`soft`,children:B(`file.gone`,{file:ni(s)})}):g?W(fg,{seq:u,name:s,model:t,onError:()=>m.value=!0}):W(`button`,{type:`button`,class:`open`,onClick:h,disabled:!t.files,children:[W(sd,{size:`large`}),W(`span`,{class:`cut`,dir:`auto`,children:s}),W(`span`,{class:`soft`,children:hi(c)}),t.files&&W(nd,{}),t.files&&W(`span`,{class:`unseen`,children:B(`file.save`)})]}),o,m.value&&!n&&W(`p`,{class:`trouble`,children:B(`file.trouble`)})]}),W(`span`,{class:`at`,children:[p&&!r&&!n&&W(sg,{seq:u,model:t}),W(`time`,{dateTime:f,title:ra(f),children:V(f)}),!n&&t.files?.through===``&&(p||a)&&W(pg,{seq:u,name:s,model:t})]})]})}
function fg({seq:e,name:t,model:n,onError:r}){let i=L(``)
,a=L(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;ot(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return W(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":B(`file.open`,{file:ni(t)}),children:W(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function pg({seq:e,name:t,model:n}){let r=L(!1)
,i=()=>r.value=!1
;return W(x,{children:[W(K,{bare:!0,small:!0,iconLabel:B(`file.options`,{file:ni(t)}),icon:fu,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&W(K,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:B(`file.sure`)})]})}
var mg=P(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(mg.value).getDate()&&(mg.value=Date.now())
},3e4);
function hg({at:e}){return W(`p`,{class:`day`,children:aa(e,mg.value)})}
var gg=e=>`e${e.seq}`
;function _g(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=e_(s,t,n,a)
;e&&(o&&ia(lf(o),lf(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:lf(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),t_(i.at(-1),e),i.push(e),o=s)
}return i}
function e_(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:gg(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:gg(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:gg(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:gg(e),event:e,text:i}}
function t_(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var n_=120
,r_=80
;function i_({model:e,events:t=e.events,Row:n=a_,fold:r=e=>e,limit:i,describe:a=_m,whisper:o,author:s,original:c,customer:l,unread:u,pinned:d=0,id:f,before:p,children:m}){let h=ct(null)
,g=ct(!0)
,_=ct(0)
,v=ct(0)
,y=L(n_)
,b=j(()=>F(()=>(e.parties.value,r(_g(t.value,{model:e,describe:t=>a(t,e),unread:u})))),[e,t,a,u])
,x=j(()=>F(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=b.value.slice(-y.value-d)
,C=S.length<b.value.length
,w=()=>{let{current:e}=h
;e&&g.current&&!d&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,T=()=>{let{current:e}=h
;e&&C&&(v.current=e.scrollHeight-e.scrollTop,y.value+=n_)
}
;return st(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),st(()=>{x&&(g.current=!0)
},[x]),st(w),st(()=>void(rm.peek()?Promise.resolve():am??=om()),[]),ot(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),W(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<r_
;g.current=n||g.current&&!t,e.scrollTop<r_?T():g.current&&y.value>n_&&(y.value=n_)
},tabIndex:0,role:`group`,"aria-label":B(`talk.messages`),children:W(`div`,{class:s?`flow authored`:`flow`,children:[C&&W(`button`,{type:`button`,class:`button bare earlier`,onClick:T,children:B(`talk.earlier`)}),!C&&p,W(`div`,{class:`log`,id:f,role:`log`,"aria-label":B(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>W(n,{row:t,model:e,whisper:o,author:s,original:c,customer:l},t.key))}),m]})})}
function a_({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return W(hg,{at:e.at});case`new`:return W(`p`,{class:`fresh`,children:B(`talk.new`)});case`line`:return W(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return W(lg,{event:e.event,model:t});case`file`:return W(dg,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return W(og,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var o_={"form.hello":`How can we help?`,"form.question":`Your question`,"form.name":`Your name`,"form.missing":`This field is required`,"form.email":`Enter a valid email address`,"form.start":`Start chat`,"form.address":`Your email address`,"form.phone":`Your phone number`,"file.lost":`Not sent. Please attach it again.`,"form.leave":`Leave us a message`,"form.send":`Send message`,"form.closed":`We are currently closed`,"form.opens":`We open again on {day} at {time}`,"form.opensToday":`We open again today at {time}`,"line.connecting":`Connecting…`,"line.connected":`Connected`,"talk.previewed":`Our team can see what you type before you send it.`,"line.reconnecting":`Connection lost. Your messages will be sent when it is restored.`,"line.ended":`Ended`,"line.here":`online`,"wait.place":`You are number {count} in the queue`,"wait.estimate":`Estimated wait: about {count} min`,"wait.moment":`One moment, please`,"wait.more":`You keep your position if you close this page. You can add details while you wait.`,"wait.limit":`If you close this page, return within {time} to keep your position.`,"wait.details":`You can add details while you wait.`,"reply.soon":`We will reply as soon as we can`,"reply.today":`We will reply today from {time}`,"reply.tomorrow":`We will reply tomorrow from {time}`,"reply.day":`We will reply on {day} from {time}`,"reply.here":`You can close this page. Our reply will be here when you return.`,"reply.email":`You can close this page. If you are away, we will email our reply to {email}.`,"reply.ask":`Get our reply by email`,"reply.save":`Save`,"reply.within":`We aim to reply within {time}`,"reply.change":`Change email address`,"survey.rating":`Your rating`,"survey.comment":`Your comment`,"survey.done":`Thank you for your rating.`,"survey.used":`This conversation has already been rated, or cannot be rated now.`,"survey.skip":`Skip`,"survey.stars":`{count} of {all} stars`,"idle.left":{one:`Are you still there? This chat will close in {count} second unless you reply.`,other:`Are you still there? This chat will close in {count} seconds unless you reply.`},"idle.over":`This chat is closing.`,"menu.open":`Menu`,"menu.close":`Close`,"menu.save":`Download transcript`,"menu.sound":`Sound`,"menu.end":`End chat`,"menu.new":`Start a new chat`,"locked.signIn":`To continue your chat, sign in or go back to the page where you started it.`,"peek.open":`Open chat`,"copy.title":`Chat transcript, {day}`,"notify.button":`Notify me`,"notify.ask":`Get a notification when we reply while you are away.`,"notify.done":`Notifications are on.`,"notify.failed":`Notifications could not be turned on. Check your browser settings.`,"emails.button":`Unsubscribe`,"emails.ask":`Stop emails about new messages in this chat?`,"emails.done":`You will get no more emails about this chat.`,"emails.failed":`This link is no longer valid.`}
,q=ri({...hr,...o_},fi)
,s_=512
,c_=5e3
,l_=P(!cu)
,u_=P(null)
,d_=P(!1)
,J=P({})
,f_=P({})
,p_=P(``)
;function Y(e,t={}){let n={holdfast:e,service:U.service,...t}
;ou&&window.parent.postMessage(n,`*`),su?.postMessage(JSON.stringify(n))
}
function m_(e){window.addEventListener(`message`,({source:t,data:n})=>cu&&t===window.parent&&n&&e(n))
}
m_(e=>{e.holdfast===`shown`&&(l_.value=e.on),e.holdfast===`device`&&su&&(u_.value={kind:e.kind,token:e.token}),e.holdfast===`downloads`&&su&&(d_.value=e.on),e.holdfast===`page`&&(p_.value=String(e.page).slice(0,s_))
});
async function h_(e){let t=e instanceof H&&e.code
;if(!su||t!==`identity_bad`&&t!==`identity_required`)return!1;let n=J.peek().token
;return new Promise(e=>{let r=J.subscribe(({token:t})=>{t!==n&&e(!!t&&(!n||il(t)===il(n)))
})
;setTimeout(()=>{r(),e(!1)
},c_),Y(`identity_needed`,{code:t})
})}
var g_=e=>Object.fromEntries(Object.entries(e??{}).flatMap(([e,t])=>t==null?[]:[[e,String(t)]]))
,__=e=>Object.fromEntries(Object.entries(e).filter(e=>!!e[1]))
,e1=e=>Object.fromEntries(Object.entries(e).map(([e,t])=>[e.startsWith(`customer.`)?e:`customer.${e}`,t]))
,t1=()=>R.value.startsWith(`en`)&&au[0]||R.value
;function n1(e,t){let{name:n,email:r,phone:i}=J.value
,a={...__({name:n,email:r,phone:i}),...e.contact}
,o={"customer.language":t1(),...__({"customer.page":p_.value}),...e1(f_.value),...e.data}
;return{...__({nick:e.nick||n,text:e.text}),...Object.keys(a).length&&!t?{contact:a}:{},...Object.keys(o).length&&!t?{data:o}:{},...t&&U.invited?{invitation:U.invited.invitation,invited:U.invited.session}:{}}}
function r1({resume:e,invitation:t},n){return n instanceof H?e?q(`refused.link`):t&&[401,403,404,410].includes(n.status)?q(`refused.invitation`):_i(n.details):_i({})}
var i1=`push.${U.service}`
,a1=P(null)
;async function o1(e){e?.vapid_key&&`PushManager`in window&&(a1.value=await z(()=>import(`./notify-subscription.js`),[],import.meta.url))
}
var s1=class{constructor(e,t){this.choice=P(null),this.hasFailed=P(!1),this.key=``,this.conversation=null,this.store=e,this.choice.value=e.get(i1),I(()=>{this.key=t.value?.vapid_key??``,t.value&&this.choice.peek()?.key!==this.key&&this.choose(null)
})
}
follow(e){this.conversation=e;
let t=this.choice.peek()
;t&&this.send(t,!0)
}
reset(){this.conversation=null,this.choice.value=this.store.get(i1),this.hasFailed.value=!1
}
async toggle(){let[e,t,{key:n}]=[this.choice.value,a1.value,this]
;if(this.hasFailed.value=!1,e)return this.choose(null),this.send(e,!1);try{let e=await(ou?t?.subscribeInWindow():t?.subscribe(n))
;e&&this.choose({device:_a(),key:n,subscription:e}),this.conversation&&this.follow(this.conversation)
}catch{this.hasFailed.value=!0
}}
choose(e){this.choice.value=e,e?this.store.set(i1,e):this.store.remove(i1)
}
send({device:e,subscription:t},n){this.conversation?.registerDevice(n?{kind:`web`,...t}:null,e).catch(({status:e})=>{e===422&&(this.choose(null),this.hasFailed.value=!0)
})
}
}
;function c1(e){let t=new Map
;for(let n
 of e.events.value)n.type===`joined`&&[`agent`,`supervisor`].includes(n.party.role)&&t.set(n.party.party,!1),(n.type===`away`||n.type===`back`)&&t.has(n.party)&&t.set(n.party,n.type===`away`),n.type===`left`&&n.reason!==`closed`&&t.delete(n.party);
let n=[...t].at(-1)
;return n?{nick:e.party(n[0])?.nick??``,isAway:n[1]}:null}
var X=new rl(`localStorage`,`holdfast.`)
,l1=e=>fl({urls:[ip.href],service:U.service,storage:X.area,...e})
,Z=l1()
,Q=(e=U.service)=>Z.visits().get(e)??null
,u1=e=>!!e?.session&&!(Date.parse(e.expires_at??``)<Date.now())
,d1=e=>/^field\.[^/]+$/.test(e)?U.service:/^(?:link|owner|question|draft|field|page|push)\.([^/]+)/.exec(e)?.[1]
;function f1(e){let t=X.keys(``)
,n=[...new Set([...Z.visits().keys(),...t.flatMap(e=>d1(e)??[])])].filter(e)
;Z.reset(n);
for(let e
 of t)n.includes(d1(e)??``)&&X.remove(e);
return n}
var p1=5e3
,m1=100
,h1=class{constructor(e){this.key=`page.${U.service}`,this.store=e
}
created(e,t){this.store.set(this.key,{session:e,page:t,count:1,at:Date.now()})
}
report({session:e,access:t},n){this.stop();
let r=this.store.get(this.key)
,i=r?.session===e?r:{session:e,page:``,count:0,at:0}
;if(i.page===n||i.count>=m1)return;let a=Math.min(i.at+p1-Date.now(),p1)
;this.timer=setTimeout(()=>{let e={...i,count:i.count+1,at:Date.now()}
;this.store.set(this.key,e);
let r={id:_a(),set:{"customer.page":n}}
;Z.call(`POST /v1/sessions/{session}/data`,{...t,body:r}).then(()=>this.store.set(this.key,{...e,page:n}),()=>null)
},a)
}
stop(){clearTimeout(this.timer)
}
}
,g1=class{constructor(e,t){this.announced=new rl(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new rl(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
for(let e
 of[`storage`,`pageshow`])globalThis.addEventListener?.(e,()=>this.check());
this.check()
}
announce(e){this.announced.set(e,_a()),this.handle(e)
}
check(){for(let e
 of this.announced.keys(``))this.announced.get(e)!==this.handled.get(e)&&this.handle(e)
}
handle(e){let t=this.announced.get(e)
;this.handled.set(e,t),this.handledByTab.set(e,t),this.clearTab(e)
}
}
,_1=`*`
,e0=`owner.${U.service}`
,t0=P(!1)
,$=P(``)
,n0=P(0)
,r0=window.name===`holdfast-loader`||!!su
,i0=0
,a0=e=>e?il(e):``
,o0=()=>a0(J.peek().token)
,s0=e=>Q(e)?.subject||(X.get(`owner.${e}`)?.hash??``)
,c0=(e,t=0)=>e<t&&t<=Date.now()
,l0=e=>/^holdfast\.(question|draft|field)\./.test(e)&&d1(e.slice(X.prefix.length))===U.service
;function u0(){let e=Q()
;return(e?e.subject||!X.get(e0)?.hasGuest:nf(X,l0))&&s0(U.service)!==o0()?s0(U.service):``}
function d0(){$.value=$.peek()||u0()
}
function f0(){let e=X.get(e0)
;e&&!o0()&&X.set(e0,{...e,hasGuest:!0})
}
var p0=U.invited??U.resume
,m0=p0&&u0()?`invited.${p0.session}`:U.service
;function h0(){let e=`field.${m0}/`
;rf(t=>t.startsWith(X.prefix+e)),X.clear(e)
}
var g0=({subject:e})=>!o0()||e===``||e===o0()
;function _0(){J.value={},f_.value={}
}
var ev=new g1(`customer`,e=>{let t=t=>!!t&&[_1,t].includes(e)
;rf(e=>t(d1(e.slice(X.prefix.length)))),t(U.service)&&(o0()&&o0()===s0(U.service)||_0(),n0.value+=1,$.peek()&&($.value=u0()))
})
;function tv(e,t){let[n,r]=[a0(e.token),s0(U.service)]
,i=n&&r&&n!==r
,a=X.get(e0)?.at??0
;if(i&&c0(t,a))return i0=a,_0();if(n&&o0()&&n!==o0()&&_0(),J.value={...J.value,...e},!n)return;let o=i?f1(e=>s0(e)===r||e.startsWith(`invited.`)):[]
;X.set(e0,{hash:n,at:c0(t,a)?a:t});
for(let e
 of o)ev.announce(e);
n===$.peek()&&($.value=``)
}
function nv(){r0||t0.peek()||(p0||d0(),t0.value=!0)
}
function rv(){f1(e=>e===U.service||e.startsWith(`invited.`));
let e=[J.value,f_.value]
;ev.announce(U.service),[J.value,f_.value]=e
}
var iv=new Map([[`survey.stars`,`stars`],[`survey.comment`,`comment`]])
;async function av(e,t){let{events:n}=e.getSnapshot()
;if(!n.some(e=>e.type===`flow`&&e.step===`survey.comment`&&e.state!==`begun`))return!1;let r={...e.access,body:{id:_a(),text:t}}
;return!!await Z.call(`POST /v1/sessions/{session}/messages`,r).catch(()=>null)}
var ov=e=>`link.${e}/previous`
;function sv(e,{session:t,access:n,party:r},i){X.set(ov(e),{session:t,token:n.token,party:r,next:i})
}
var cv=e=>X.remove(ov(e))
;function lv(e,t,[n]){let[r,i]=[X.get(ov(e)),Q()]
;return r?.next===t?r:n?.type===`created`&&i?.session&&n.reopens===i.session&&i.subject===``?{...i,next:t}:void 0}
function uv({events:e,parties:t}){return e.some(e=>e.type===`data`?e.set?.[`system.deferred`]:e.type===`created`&&e.reopens)&&e.some(({type:e,by:n=0})=>e===`message`&&/agent|supervisor/.test(t.get(n)?.role??``))}
var dv=P(X.get(`sound`)??!0)
;I(()=>X.set(`sound`,dv.value));
var fv=null
;function pv(){if(dv.peek()&&navigator.userActivation?.hasBeenActive!==!1)try{fv??=new AudioContext;
for(let[e,t]
of[[0,660],[.12,880]])mv(fv,fv.currentTime+e,t)
}catch{}}
function mv(e,t,n){let r=e.createOscillator()
,i=e.createGain()
;r.frequency.value=n,i.gain.setValueAtTime(1e-4,t),i.gain.exponentialRampToValueAtTime(.12,t+.02),i.gain.exponentialRampToValueAtTime(1e-4,t+.3),r.connect(i).connect(e.destination),r.start(t),r.stop(t+.32)
}
var hv=6e4
,gv=1e3
,_v=({at:e})=>Z.clock.now()-Date.parse(e)<hv
,ey=()=>l_.value&&!$.value&&document.visibilityState===`visible`
,ty=()=>ey()&&(!!su||document.hasFocus())
,ny=class{constructor(){this.count=P(0),this.preview=P(void 0),this.first=P(void 0),this.counted=0,this.appearedAt=0
}
noteAppearance(){this.appearedAt=Z.clock.now()
}
isSeen(e){return ty()||ey()&&e.length>0&&e.every(({at:e})=>Date.parse(e)<this.appearedAt+gv)}
show(e){let t=e.at(-1)
,n=t&&t.seq>this.counted&&_v(t)
,r=n?t.seq:this.preview.peek()?.seq
;this.counted=Math.max(this.counted,t?.seq??0),this.count.value=e.length,this.preview.value=e.find(({seq:e})=>e===r),n&&pv()
}
clear(){this.counted=0,this.first.value=void 0,this.show([])
}
}
,ry=4
,iy=24e4
,ay=class{constructor(e,t,n=``){this.uploads=P([]),this.limits=P(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e){this.enqueue([...e].map(e=>({id:_a(),file:e,audience:`all`,sent:0})))
}
enqueue(e){this.uploads.value=[...this.uploads.value,...e.map(e=>({...this.check(e.file),...e}))],this.run()
}
check({size:e}){let t=this.limits.value?.largest??1/0
;return e>t?{error:{code:`file_too_large`,status:413,limit:t}}:{}}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:_a(),sent:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),ip).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+iy}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sent:e}))
,o=e=>{if(i++>=ry&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
;function oy(e){let{session:t,subscribe:n,getSnapshot:r}=e
,i=P(r())
,a=e=>F(()=>i.value[e])
;return n(()=>i.value=r()),{session:t,events:a(`events`),parties:a(`parties`),outbox:a(`outbox`),typists:a(`typists`),answers:a(`answers`),read:a(`read`),originals:P(new Map),files:new ay(t,{call:Z.call,token:()=>e.access.token,upload:({file:t},n,r)=>e.upload(t,n,r)}),send:(t,n)=>e.send(t,n),isMine:t=>t===e.party,party:(e=0)=>r().parties.get(e),withdraw:t=>(e.discard(t),t.frame.text??``),state:i,conversation:e,held:P([])}}
function sy(e,t){if(!e)return t?q(`reply.within`,{time:sa(t)}):q(`reply.soon`);let n=ia(Date.now(),e)
;return q(n<1?`reply.today`:n===1?`reply.tomorrow`:`reply.day`,{day:aa(e),time:V(e)})}
var cy=class{constructor(){this.left=P(null)
}
count(e){this.over();
let t=()=>{this.left.value=Z.clock.secondsUntil(e)
}
;t(),this.timer=setInterval(t,1e3)
}
over(){clearInterval(this.timer),this.left.value=null
}
}
,ly=[`customer`,`agent`,`supervisor`,`bot`]
;function uy(e,t){return e.type===`message`?ly.includes(t.party(e.by)?.role??``):e.type===`notice`?sf(e):e.type===`closed`}
var dy=6e4
,fy=class{constructor(e){this.view=P(`form`),this.model=P(null),this.conversation=F(()=>this.model.value?.conversation),this.state=F(()=>this.model.value?.state.value),this.request=P(``),this.line=F(()=>this.request.value||(this.state.value?.connection??``)),this.ended=F(()=>this.state.value?.ended??``),this.step=P(``),this.survey=F(()=>this.ended.value?iv.get(this.step.value):void 0),this.asks=F(()=>this.step.value!==``&&!this.survey.value),this.trouble=P(``),this.unread=new ny,this.idle=new cy,this.question=tf(X,`question.${m0}`),this.text=tf(X,`draft.${m0}`),this.comment=tf(X,`draft.${m0}/comment`),this.partner=F(()=>this.model.value?c1(this.model.value):null),this.canReopen=F(()=>{let e=this.state.value
,t=!!this.service.value?.continue&&!!e&&(!!U.resume||uv(e))
;return this.ended.value===`over`&&!this.isGone.value&&(this.keepsThread||t)}),this.isGone=F(()=>this.ended.value===`token`||this.ended.value===`over`&&!this.state.value?.events.length),this.previous=F(()=>this.model.value&&lv(this.name,this.model.value.session,this.model.value.events.value)),this.isKept=F(()=>this.ended.value!==`token`&&(!!this.model.value||u1(Q()))),this.unreadEvents=F(()=>this.state.value?.unread??[]),this.pages=new h1(X),this.email=``,this.name=U.service,this.service=e,this.push=new s1(X,e);
let t=Q()
,n=u1(t)&&t?.session===U.resume?.session?null:U.resume
,r=U.invited??n
;r&&(this.name=`invited.${r.session}`),n&&!u1(Q(this.name))?this.enter({resume:n.token,invited:n.session}):this.enter();
let i=Q(this.name)?.session
;window.addEventListener(`storage`,()=>{let e=i
;(i=Q(this.name)?.session)!==e&&this.elsewhere()
});
let{token:a}=J.peek()
;J.subscribe(e=>{let t=$.peek()
;e.token&&e.token!==a&&queueMicrotask(()=>t?this.enterIdentified():this.elsewhere(!0)),a=e.token
}),F(()=>this.state.value?.step??``).subscribe(e=>this.step.value=e),I(()=>this.updateUnread()),I(()=>{let[e,t]=[p_.value,this.conversation.value]
;e&&t&&!$.value&&this.line.value===`connected`?this.pages.report(t,e):this.pages.stop()
}),I(()=>{u_.value&&!$.value&&!this.ended.value&&this.conversation.value?.registerDevice(u_.value).catch(console.error)
}),I(()=>{this.ended.value&&this.idle.over(),this.findReply()
}),setInterval(()=>l_.value&&this.findReply(),dy),document.addEventListener(`visibilitychange`,()=>{this.unread.noteAppearance(),this.updateUnread(),this.findReply()
}),window.addEventListener(`focus`,()=>this.updateUnread())
}
get isInvited(){return this.name!==U.service}
get keepsThread(){return!this.isInvited&&!!this.service.value?.reopen}
begin(e){this.isInvited||f0(),this.enter(n1(e,this.isInvited))
}
say(e){let t=this.conversation.value
;this.unread.first.value=void 0,!t||!this.canReopen.value||this.asks.value?t?.send(e):this.keepsThread?this.reopen(t,e):this.enter({text:e,invited:t.session,continues:t.access.token})
}
again(){let e=this.state.value?.outbox.flatMap(({frame:e})=>e.op===`send`&&e.text?[e.text]:[])??[]
,t=[this.question.value,...e,this.text.value].filter(e=>e.trim())
;this.leave(),h0(),this.text.value=``,this.comment.value=``,this.question.value=t.join(`

`),this.elsewhere()
}
reset(){this.leave(),this.push.reset(),this.trouble.value=``,this.elsewhere()
}
async reopen(e,t){if(this.text.value=t,this.request.value)return;this.request.value=`connecting`;
let n=await av(e,t)
,r=n||this.conversation.value!==e?e:await e.reopen().catch(()=>null)
;if(this.conversation.value===e){if(this.request.value=``,!r)return this.again();n||this.open(r),this.text.value.startsWith(t)&&(this.text.value=this.text.value.slice(t.length).trimStart(),n||this.say(t))
}}
async enter(e,t=!0){let n=Q(this.name)
,r=e??(n?.session?null:n)
;this.client?.stop();
let i=l1({name:this.name,identity:J.peek().token&&!this.isInvited?()=>J.peek().token:void 0,isBackground:()=>!ey(),onRetry:()=>this.request.value&&=`reconnecting`})
;this.client=i,r&&(this.view.value=`starting`,this.trouble.value=``,this.request.value=`connecting`);
try{let t=await(e?i.start(e):i.resume({preferStored:!0,anyOwner:!0}))
;if(!t||this.client!==i)return;r?this.pages.created(t.session,r.data?.[`customer.page`]??``):n||(this.text.value||=this.question.value),(r||!n)&&(this.question.value=``),h0(),this.open(t);
let a=n&&!r&&J.peek().token&&await i.resume()
;a&&a!==t&&this.client===i&&this.open(a)
}catch(e){let n=t&&this.client===i&&await h_(e)
;if(this.client!==i||!r)return;if(n)return this.enter(r,!1);r.resume&&(this.name=U.service),e instanceof H&&(this.question.value||=r.text??``),this.trouble.value=r1(r,e),this.show(null)
}}
enterIdentified(){this.show(null),this.enter()
}
open(e){let t=this.conversation.peek()
;t&&t.session!==e.session&&sv(this.name,t,e.session),e.onEvent(t=>this.happened(t,e)),this.email=Q(this.name)?.email??``,this.push.follow(e),this.show(e)
}
show(e){nn(()=>{this.idle.over(),this.unread.clear(),this.unread.noteAppearance(),this.model.value=e&&oy(e),this.request.value=``,this.view.value=e?`talk`:`form`
})
}
happened(e,t){let n=this.model.value
;n?.conversation===t&&(e.type===`idle_alert`&&!this.ended.value&&this.idle.count(e.closes_at),uy(e,n)&&this.idle.over(),af(e)!==null&&_v(e)&&ty()&&t.markRead())
}
async findReply(){if(this.ended.value!==`over`||document.hidden)return;let e=await this.conversation.value?.followUp().catch(()=>null)
;e&&this.open(e)
}
leave(){this.conversation.value?.forget(),cv(this.name),this.client?.stop(),this.client=void 0,this.name=U.service,this.show(null)
}
elsewhere(e=!1){let t=Q(this.name)
;this.view.value===`form`&&(t?t.session&&g0(t):e)&&(t&&!this.isInvited&&!J.peek().token&&d0(),this.enter(void 0,!e))
}
updateUnread(){let[e,t]=[this.unreadEvents.value,this.conversation.value]
,n=this.unread.isSeen(e)
;n&&e[0]&&(this.unread.first.value=e[0].seq),this.unread.show(n?[]:e),n&&t?.markRead(),t?.checkBackground()
}
}
;function py(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var my=e=>e.replace(/[\u2066-\u2069]/g,``)
;function hy(e){let t=t=>e.isMine(t)?q(`talk.you`):e.party(t)?.nick||q(`talk.someone`)
;return e.events.value.flatMap(n=>{if(n.type===`message`)return[`${V(n.at)} ${t(n.by)}: ${n.text}`];if(n.type===`notice`&&n.kind===`url`)return[`${V(n.at)} ${t(n.by)}: ${n.url}`];let r=_m(n,e)
;return r?[`${V(n.at)} ${my(r)}`]:[]})}
function gy(e,t){let n=e.events.value[0]?.at??new Date().toISOString()
,r=[t,ra(n),``,...hy(e),``].join(`\r
`)
,i=`${q(`copy.title`,{day:my(aa(n))})}.txt`
;if(d_.value)return Y(`download`,{name:i,text:r});let a=document.createElement(`a`)
;a.href=URL.createObjectURL(new Blob([`﻿`,r],{type:`text/plain;charset=utf-8`})),a.download=i,a.click(),setTimeout(()=>URL.revokeObjectURL(a.href),1e4)
}
var _y=()=>document.querySelector(`#chat .roll`)?.focus({preventScroll:!0})
;function e2({model:e}){let t=e.events.value.findLast(e=>e.type===`message`&&e.content?.type===`quick_replies`)
,n=e.outbox.value.some(({frame:e,state:t})=>e.answer&&t!==`refused`)
;if(!t?.content||n||e.answers.value.has(t.seq))return null;let{items:r}=t.content
,i=(n,r)=>{e.send(r,{answer:{to:t.seq,picked:[n]}}),_y()
}
;return W(`div`,{class:`stars`,role:`group`,"aria-label":q(`survey.rating`),children:r.map(({id:e=``,title:t=``},n)=>W(K,{bare:!0,icon:cd,iconLabel:q(`survey.stars`,{count:n+1,all:r.length}),onClick:()=>i(e,t)},e))})}
function t2({chat:e,model:t}){let n=()=>{e.step.value=``,e.comment.value=``,_y()
}
;return W(`form`,{class:`comment`,onSubmit:e=>{e.preventDefault();
let r=String(new FormData(e.currentTarget).get(`comment`)).trim()
;r&&t.send(r),n()
},children:[W(ud,{label:q(`survey.comment`),hint:q(`form.optional`),name:`comment`,lines:2,maxLength:1e3,value:e.comment.value,onInput:({currentTarget:t})=>e.comment.value=t.value}),W(`div`,{class:`row`,children:[W(K,{type:`submit`,primary:!0,class:`grow`,children:q(`write.send`)}),W(K,{bare:!0,onClick:n,children:q(`survey.skip`)})]})]})}
function n2({model:e}){let{session:t,events:n}=e
,r=tf(X,`draft.${m0}/files`)
,i=j(()=>P(JSON.parse(r.peek()||`[]`)),[])
,a=({name:e,after:t})=>n.value.some(n=>n.seq>t&&n.type===`notice`&&n.kind===`file`&&n.name===e)
,o=i.value.filter(e=>e.session===t&&!a(e))
,s=[...e.held.value,...e.files?.uploads.value.map(({file:e})=>e)??[]]
;return st(()=>{let e=[...o,...s.map(({name:e})=>({session:t,name:e,after:n.peek().at(-1)?.seq??0}))]
;r.value=e.length?JSON.stringify(e):``
},[o.length,s.map(({name:e})=>e).join()]),o.length===0?null:W(`div`,{class:`pending`,children:W(`div`,{class:`message mine last refused`,children:[W(`div`,{class:`what`,dir:`auto`,children:o.map(({name:e})=>e).join(`, `)}),W(`div`,{class:`why`,role:`alert`,children:[W(`p`,{children:q(`file.lost`)}),W(K,{bare:!0,onClick:()=>i.value=[],children:q(`talk.throwAway`)})]})]})})}
var r2=e=>e?.open===!1&&!!(e.leave_message||e.async)
,i2=()=>Z.service(U.language||navigator.language).catch(()=>null)
,a2=[`name`,`email`,`phone`]
,o2={text:`text`,email:`email`,phone:`tel`,choice:`text`,long:`text`}
,s2={name:`name`,email:`email`,phone:`tel`}
,c2=new Map([[`Email address`,[`en`,`form.address`]],[`Phone number`,[`en`,`form.phone`]],[`E-Mail-Adresse`,[`de`,`form.address`]],[`Telefonnummer`,[`de`,`form.phone`]]])
;function l2(e){let t=(e?.fields??[]).map(e=>({...e,label:function(e){let[t=``,n]=c2.get(e)??[]
;return n&&!R.value.startsWith(t)?q(n):e}(e.label)}))
,n=e=>t.some(({name:t})=>t===e.name)?[]:[{...e,choices:[]}]
,r=n({name:`name`,label:q(`form.name`),kind:`text`,required:t.length===0})
,i=n({name:`email`,label:q(`form.address`),kind:`email`,required:!1})
;return[...r,...r2(e)&&e?.reply_by_email?i:[],...t]}
var u2=e=>/^\S+@\S+\.\S+$/.test(e)
;function d2(e,t){let n={}
;for(let{name:r,kind:i,required:a}
of e){let e=t[r]?.trim()??``
;a&&!e?n[r]=q(`form.missing`):i===`email`&&e&&!u2(e)&&(n[r]=q(`form.email`))
}return n}
function f2({chat:e,service:t,hidden:n}){let r=L({})
,i=l2(t)
,a=e.view.value===`starting`
;return W(`form`,{id:`welcome`,class:`form`,hidden:n,onSubmit:t=>{if(t.preventDefault(),a)return;let n=t.currentTarget
,o=new FormData(n)
,s=e=>String(o.get(e)??``)
,c=Object.fromEntries(i.map(({name:e})=>[e,s(`field.${e}`)]))
,l=s(`first`)
;e.question.value=l,r.value=d2(i,c);
let u=Object.keys(r.value)[0]
;if(u)return n.querySelector(`[name="field.${u}"]`)?.focus();let d=Object.entries(c).flatMap(([e,t])=>t.trim()?[[e,t.trim()]]:[])
,f=c.name?.trim()
;e.begin({...f?{nick:f}:{},text:l.trimEnd(),contact:Object.fromEntries(d.filter(([e])=>a2.includes(e))),data:Object.fromEntries(d.filter(([e])=>!a2.includes(e)).map(([e,t])=>[`customer.${e}`,t]))})
},noValidate:!0,children:[W(ud,{label:q(`form.question`),id:`first`,name:`first`,lines:3,value:e.question.value,onInput:({currentTarget:t})=>{e.question.value=t.value
}}),i.map(e=>W(p2,{field:e,trouble:r.value[e.name]},e.name)),W(`p`,{id:`trouble`,class:e.trouble.value?`trouble`:`unseen`,role:`alert`,children:e.trouble.value||Object.values(r.value)[0]}),W(K,{type:`submit`,primary:!0,"aria-disabled":a,children:q(a?`line.connecting`:r2(t)?`form.send`:`form.start`)})]})}
function p2({field:e,trouble:t}){let{name:n,label:r,kind:i,required:a,choices:o}=e
,s=tf(X,`field.${m0}/${n}`)
,c=J.value[n]
;return W(ud,{label:r,hint:a?``:q(`form.optional`),id:n===`name`?`nick`:`field-${n}`,name:`field.${n}`,type:o2[i],autocomplete:s2[n]??`off`,maxLength:n===`name`?128:1e3,"aria-required":a,error:t,value:s.value||c||``,...i===`long`?{lines:2}:{},...i===`choice`?{choices:o.map(e=>({value:e,label:e})),emptyLabel:q(`form.choose`)}:{},onInput:({currentTarget:e})=>{s.value=e.value
}})}
function m2({chat:e}){let t=e.conversation.value
,n=e.partner.value||e.ended.value?null:e.state.value?.status??null
,r=!!n&&ic(n)
,i=!e.partner.value&&!!e.state.value?.queue
;return W(`div`,{id:`queue`,class:`place`,hidden:!r&&!i,children:[W(`div`,{role:`status`,children:r?W(g2,{status:n,email:_2(e)}):i&&W(h2,{status:n})}),r&&t&&W(e4,{status:n,conversation:t,known:_2(e)},t.session)]})}
function h2({status:e}){let{position:t,wait_s:n}=e?.queue??{}
;if(!t)return W(`b`,{children:q(`wait.moment`)});let r=e?.reply?.leave_after_s
,i=!r&&(e?.reply||e?.async)
;return W(x,{children:[W(`b`,{children:q(`wait.place`,{count:t})}),n!==void 0&&W(`p`,{children:q(`wait.estimate`,{count:Math.max(1,Math.round(n/60))})}),W(`p`,{class:`soft`,children:[r&&`${q(`wait.limit`,{time:sa(r)})} `,q(i?`wait.more`:`wait.details`)]})]})}
function g2({status:{reply:e={},queue:t},email:n}){let r=sy(e.opens_at,e.within_s)
;return e.needs_message?W(x,{children:[W(`b`,{children:q(`form.leave`)}),W(`p`,{children:r})]}):W(x,{children:[W(`b`,{children:r}),e.deferred===`slow`&&!e.opens_at&&t.position&&W(`p`,{children:q(`wait.place`,{count:t.position})}),W(`p`,{class:`soft`,children:e.by_email&&n?q(`reply.email`,{email:ni(n)}):q(`reply.here`)})]})}
function _2({model:e,email:t}){return(e.value?.events.value.map(e=>e.type===`created`?e.data?.[`customer.email`]:e.type===`data`?e.set?.[`customer.email`]:void 0))?.findLast(Boolean)??t}
function e4({status:{reply:e={}},conversation:t,known:n}){let r=L(!1)
,i=L(``)
;return!e.asks_email&&!r.value?e.by_email&&n&&!e.needs_message?W(K,{bare:!0,class:`change`,onClick:()=>r.value=!0,children:q(`reply.change`)}):null:W(`form`,{class:`address`,onSubmit:a=>{a.preventDefault();
let o=String(new FormData(a.currentTarget).get(`email`)).trim()
,s=u2(o)&&!(e.asks_email&&o===n)
;i.value=s?``:q(`form.email`),s&&(t.setData({"customer.email":o}),r.value=!1,_y())
},noValidate:!0,children:[W(ud,{label:q(`reply.ask`),name:`email`,type:`email`,dir:`ltr`,autocomplete:`email`,maxLength:254,defaultValue:n,error:i.value}),W(K,{type:`submit`,children:q(`reply.save`)})]})}
var t4=P(null)
;function n4({chat:e,title:t,hasPreview:n}){let r=e.model.value
,i=e.ended.value!==``
,a=i&&!e.asks.value
,o=e.survey.value
,[s,c]=[e.previous.value,t4.value]
;s&&!c&&z(()=>import(`./chat-Earlier.js`).then(e=>t4.value=e.default,console.error),[],import.meta.url);
let l=!a||e.canReopen.value&&o!==`comment`
,u=!a&&r?.held.value||[]
;return W(`section`,{id:`chat`,hidden:!r,"aria-label":t,children:[r&&W(i_,{model:r,id:`log`,before:s&&c&&W(c,{previous:s,model:r}),unread:e.unread.first.value,customer:a?`over`:(e,t)=>r.send(e,{answer:t}),children:[o===`stars`&&W(e2,{model:r}),W(eh,{model:r}),W(pm,{model:r,id:`pending`,onEdit:t=>e.text.value=i4(e.text.value,t)}),W(hf,{model:r}),W(n2,{model:r}),e.isGone.value&&W(`p`,{class:`event`,children:q(`refused.gone`)})]},r.session),W(m2,{chat:e}),W(r4,{chat:e}),r&&o===`comment`&&W(t2,{chat:e,model:r}),r&&W(pf,{files:u,onRemove:e=>r.held.value=u.filter((t,n)=>n!==e)}),r&&n&&!a&&W(`p`,{class:`event`,children:q(`talk.previewed`)}),r&&l&&W(gd,{id:`text`,formId:`composer`,draft:e.text,focus:document.hasFocus(),before:!a&&W(uf,{model:r,onFiles:(e,t=!1)=>{if(!t)return r?.files?.add(e);r&&(r.held.value=[...u,...e]),document.getElementById(`text`)?.focus()
}}),hasFiles:u.length>0,onSend:t=>{t&&e.say(t),r.files?.add(u),r.held.value=[]
},onTyping:(t,r)=>e.conversation.value?.typing(t,n?r:void 0)}),W(`div`,{id:`after`,hidden:!i||e.canReopen.value||o===`comment`,children:[W(K,{primary:!o,id:`again`,icon:id,onClick:()=>e.again(),children:q(`menu.new`)}),W(K,{icon:nd,onClick:()=>r&&gy(r,t),children:q(`menu.save`)})]})]})}
function r4({chat:e}){let t=e.idle.left.value
;return W(x,{children:[W(`p`,{id:`idle`,class:`notice`,role:`alert`,hidden:t===null,children:t?q(`idle.left`,{count:t}):q(`idle.over`)}),W(`p`,{class:`notice`,role:`status`,hidden:e.line.value!==`reconnecting`,children:q(`line.reconnecting`)}),e.push.hasFailed.value&&W(`p`,{id:`notify-failed`,class:`notice`,role:`alert`,children:q(`notify.failed`)})]})}
var i4=(e,t)=>e.trim()?`${t}
${e}`:t
;function a4({chat:e,title:t,logo:n}){let r=e.partner.value
,i=e.line.value
;return W(`header`,{children:[r?W(dd,{name:r.nick??``,highlighted:!0}):n&&W(`img`,{class:`logo`,src:n,alt:``}),W(`div`,{class:`grow`,children:[W(`h1`,{id:`title`,class:`cut`,dir:`auto`,children:r?.nick||t}),W(`p`,{id:`line`,class:`cut`,role:`status`,"data-state":i,children:i===`connected`&&r&&!r.isAway?`${t}, ${q(`line.here`)}`:i&&i!==`reconnecting`?q(`line.${i}`):``})]}),e.model.value&&W(o4,{chat:e,title:t}),cu&&W(K,{bare:!0,iconLabel:q(`menu.close`),icon:du,onClick:()=>Y(`close`)})]})}
function o4({chat:e,title:t}){let n=L(!1)
,r=ct(null)
,i=e.model.value
,a=!!e.push.choice.value
;ot(()=>{let e=e=>{r.current?.contains(e.target)||(n.value=!1)
}
;return document.addEventListener(`pointerdown`,e),document.addEventListener(`focusin`,e),()=>{document.removeEventListener(`pointerdown`,e),document.removeEventListener(`focusin`,e)
}},[]);
let o=e=>()=>{n.value=!1,e()
}
;return W(`div`,{class:`menu`,ref:r,onKeyDown:e=>{e.key===`Escape`&&n.value&&(e.stopPropagation(),n.value=!1,r.current?.querySelector(`button`)?.focus())
},children:[W(K,{bare:!0,iconLabel:q(`menu.open`),icon:fu,"aria-expanded":n.value,onClick:()=>{n.value=!n.value
}}),W(`div`,{class:`items`,hidden:!n.value,children:[W(K,{bare:!0,icon:nd,onClick:o(()=>i&&gy(i,t)),children:q(`menu.save`)}),W(K,{bare:!0,icon:ld,"aria-pressed":dv.value,onClick:()=>{dv.value=!dv.value
},children:[q(`menu.sound`),dv.value?W(pu,{}):null]}),a1.value&&!e.ended.value&&W(K,{bare:!0,id:`notify`,icon:id,"aria-pressed":a,onClick:()=>e.push.toggle(),children:[q(`notify.button`),a?W(pu,{}):null]}),e.ended.value?W(K,{bare:!0,icon:id,onClick:o(()=>e.again()),children:q(`menu.new`)}):W(K,{bare:!0,id:`end`,icon:rd,onClick:o(()=>e.conversation.value?.close()),children:q(`menu.end`)})]})]})}
function s4({chat:e,service:{value:t}}){let n=U.title||py(U.service,t?.title)
,r=e.view.value!==`talk`
,i=e.unread.count.value
;document.title=i?`(${i}) ${n}`:n;
let a=e.unread.preview.value
,o=a&&!l_.value&&!$.value&&af(a)
;return ot(()=>Y(`unread`,{count:i}),[i]),ot(()=>{document.documentElement.classList.toggle(`peeks`,!!o),Y(`peek`,{on:!!o})
},[!!o]),$.value?W(l4,{chat:e}):o?W(u4,{name:e.model.value?.party(a.by)?.nick??``,text:o,onClose:()=>e.unread.preview.value=void 0}):W(`main`,{class:r?`chat greets`:`chat`,onKeyDown:e=>{e.key===`Escape`&&Y(`close`)
},children:[W(a4,{chat:e,title:n,logo:t?.appearance?.logo}),r&&W(d4,{service:t}),W(f2,{chat:e,service:t,hidden:!r},e.model.value?.session),W(n4,{chat:e,title:n,hasPreview:!!t?.typing_preview})]})}
var c4=P(!cu)
;setTimeout(()=>c4.value=!0,3e3);
function l4({chat:e}){let t=e&&c4.value
;return W(`main`,{class:`chat prompt`,children:[W(`p`,{role:`status`,children:q(t?e.ended.value===`token`?`refused.gone`:`locked.signIn`:`line.connecting`)}),t&&W(K,{onClick:rv,children:q(`menu.new`)}),cu&&W(K,{onClick:()=>Y(`close`),children:q(`menu.close`)})]})}
function u4({name:e,text:t,onClose:n}){return W(`div`,{class:`peek`,children:[W(dd,{name:e,highlighted:!0}),W(`button`,{type:`button`,class:`said`,"aria-label":q(`peek.open`),onClick:()=>Y(`open`),children:[W(`b`,{dir:`auto`,children:e}),W(`span`,{dir:`auto`,children:fm(t)})]}),W(K,{bare:!0,iconLabel:q(`menu.close`),icon:rd,onClick:n})]})}
function d4({service:e}){var t
;let n=e?.open===!1
,r=r2(e)
;return W(`div`,{class:`hello`,children:[W(`h2`,{dir:`auto`,children:r?q(`form.leave`):n?(t=e.opens_at)?ia(Date.now(),t)===0?q(`form.opensToday`,{time:V(t)}):q(`form.opens`,{day:aa(t),time:V(t)}):q(`form.closed`):e?.appearance?.headline||q(`form.hello`)}),r&&W(`p`,{children:sy(e?.opens_at)}),e?.greeting&&!n&&W(`p`,{dir:`auto`,children:e.greeting}),W(`svg`,{class:`wave`,viewBox:`0 0 400 26`,preserveAspectRatio:`none`,"aria-hidden":`true`,children:W(`path`,{d:`M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z`})})]})}
var f4=[1,2,3,4,5]
;function p4(e){let t=this.length-1
;for(;t>=0&&!e(this[t],t,this);)--t;
return t}
function m4(e){return this[this.findLastIndex(e)]}
for(let[e,t]
of Object.entries({findLast:m4,findLastIndex:p4}))e in Array.prototype||Object.defineProperty(Array.prototype,e,{value:t,writable:!0,configurable:!0});
var h4=P(null)
,g4=document.documentElement
;g4.classList.toggle(`framed`,cu),[`light`,`dark`].includes(U.theme)&&g4.classList.add(U.theme);
function _4(){let e=U.theme?U.theme===`dark`:e3.matches
,t=U.accent||h4.value?.appearance?.accent||``
;g4.style.cssText=``;
for(let[n,r]
of Object.entries(ga(t,e)??{}))g4.style.setProperty(n,r)
}
var e3=matchMedia(`(prefers-color-scheme: dark)`)
;e3.addEventListener(`change`,_4),I(_4);
var t3=document.getElementById(`page`)
,n3=async function(e,t){let n=ai([gr.peek()??``,...e],t)
;ei=n;
try{await Promise.all(ti.map(e=>e(n)))
}catch{await Promise.all(ti.map(e=>e(`en`)))
}R.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=R.value,document.documentElement.dir=_r.includes(n)?`rtl`:`ltr`
}(au,pi)
,r3=e=>{h4.value=e,e?.track_page&&Y(`track`),o1(e)
}
,i3=U.service===`_preview`?function(e){addEventListener(`message`,({source:t,data:n})=>ou&&t===parent&&n?.holdfast===`preview`&&e(n.service)),addEventListener(`submit`,e=>{e.preventDefault(),e.stopPropagation()
},!0)
}(r3):i2().then(r3)
;g4.classList.add(`early`),Promise.race([Promise.all([n3,i3]),new Promise(e=>setTimeout(e,500))]).then(()=>g4.classList.remove(`early`)),window.addEventListener(`hashchange`,()=>location.reload());
var a3=()=>{(document.hasFocus()&&document.activeElement===document.body&&matchMedia(`(pointer: fine)`).matches?[...document.querySelectorAll(`#text, #first`)]:[]).find(e=>e.offsetParent)?.focus()
}
;window.addEventListener(`focus`,a3),t3&&U.rate?O(W(function({link:{session:e,token:t},service:{value:n}}){let r=L(``)
,i=L(f4.find(e=>e===U.score))
,a=tf(X,`draft.invited.${e}/comment`)
;(r.value===`survey.done`||r.value===`survey.used`)&&(a.value=``);
let o=L(!1)
,s=n=>fo(()=>Z.call(`POST /v1/sessions/{session}/rating`,{path:{session:e},body:{token:t,...n}}))
,c=e=>{r.value||=e instanceof H&&e.code===`session_closed`?`survey.used`:`emails.failed`
}
;return ot(()=>void s({}).catch(c),[]),document.title=U.title||py(U.service,n?.title),W(`main`,{class:`chat prompt`,children:[W(`h1`,{dir:`auto`,children:document.title}),W(`p`,{role:`status`,children:q(r.value||`survey.rating`)}),!r.value&&W(`form`,{class:`comment`,onSubmit:e=>{if(e.preventDefault(),!i.value)return;o.value=!0;
let t=String(new FormData(e.currentTarget).get(`comment`))
;s({score:i.value,comment:t}).then(()=>r.value=`survey.done`,c)
},children:[W(`div`,{class:`stars`,role:`group`,"aria-label":q(`survey.rating`),children:f4.map(e=>W(K,{bare:!0,icon:cd,iconLabel:q(`survey.stars`,{count:e,all:f4.length}),"aria-pressed":e===i.value,onClick:()=>i.value=e},e))}),W(ud,{label:q(`survey.comment`),hint:q(`form.optional`),name:`comment`,lines:3,maxLength:1e3,value:a.value,onInput:({currentTarget:e})=>a.value=e.value}),W(K,{type:`submit`,primary:!0,disabled:!i.value||o.value,children:q(`write.send`)})]})]})},{link:U.rate,service:h4}),t3):t3&&(U.notify||U.unsubscribe)?O(W(function({service:{value:e}}){let t=L(`ask`)
,{unsubscribe:n}=U
,r=n?`emails`:`notify`
,i=U.title||py(U.service,e?.title)
,a=async()=>{if(!n)return a1.value?.subscribeForOpener(e?.vapid_key??``);let{session:t,token:r}=n
;await fo(()=>Z.call(`POST /v1/sessions/{session}/unsubscribe`,{path:{session:t},query:{token:r}}))
}
;return document.title=i,W(`main`,{class:`chat prompt`,children:[W(`h1`,{dir:`auto`,children:i}),W(`p`,{role:`status`,children:q(`${r}.${t.value}`)}),W(K,{primary:!0,hidden:t.value===`done`,disabled:!n&&!a1.value,onClick:()=>a().then(()=>t.value=`done`,()=>t.value=`failed`),children:q(`${r}.button`)})]})},{service:h4}),t3):t3&&t0.subscribe(e=>e?function(e){let[t,n]=[new fy(h4),n0.peek()]
;n0.subscribe(r=>{r>n&&t.reset(),O(W(s4,{chat:t,service:h4},r),e),a3()
}),I(()=>Y(`talking`,{on:!!t.model.value&&!t.ended.value})),I(()=>Y(`kept`,{on:t.isKept.value}))
}(t3):O(W(l4,{}),t3)),async function(){cu&&gl();
let e=Z.owner()
;m_(async t=>{await e,ev.check();
let n=`at`in t&&t.at||Date.now()
,r=!c0(n,i0)&&!c0(n,X.get(`resetAt`)??0)
;t.holdfast===`shown`&&(r0=!1),t.holdfast===`reset`&&function(e){_0(),e!==X.get(`resetAt`)&&(f1(()=>!0),X.set(`resetAt`,e),ev.announce(_1)),Y(`reset`)
}(n),t.holdfast===`identify`&&r&&tv(g_(t.known),n),t.holdfast===`set`&&r&&(f_.value={...f_.value,...g_(t.data)}),t.holdfast===`reset`&&Y(`customer`,{hash:``}),t.holdfast===`identify`&&t.known?.token&&Y(`customer`,{hash:a0(`${t.known.token}`)}),nv()
}),Y(`ready`),await e,nv()
}();
export{F as a,W as i,a_ as n,P as o,_g as r,j as s,Z as t};