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
function ee(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&ee(e.__,e.__i+1)}
function C(t){(8&t.__g||(t.__g|=8,r.push(t),a++))&&i==e.debounceRendering||((i=e.debounceRendering)||queueMicrotask)(w)
}
function w(){try{for(var t
,n
,s
,c
,l
,u
,f
,p=1
;r.length;)if(e.__k&&e.__k(),r.length>p&&r.sort(o),t=r.shift(),p=r.length,t&&8&t.__g&&(l=t.__P)&&(c=(n=t.__v).__e,u=[],f=[],(s=_({constructor:d},n)).__v=n.__v+1,e.vnode&&e.vnode(s),E(l,s,n,t.__n,l.namespaceURI,32&n.__u?[c]:null,u,c||ee(n),32&n.__u,f),s.__v=n.__v,s.__.__k[s.__i]=s,le(u,s,f),n.__=n.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
}finally{(a=r.length)&&(i||queueMicrotask)(w)
}}
function te(e,t,n,r,i,a,o,s,c,l,u){var d
,m
,g
,_
,v
,y
,b
,x=r.__k||p
;for(h(t)||(t=[t]),c=T(n,t,x,c,y=t.length),d=0;d<y;d++)(g=n.__k[d])!=null&&(m=~g.__i&&x[g.__i]||f,g.__i=d,b=E(e,g,m,i,a,o,s,c,l,u),_=g.__e,(m.ref!=g.ref||8&m.__u)&&(m.ref&&D(m.ref,null,g,m),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==m.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=ne(g,c,e,!m.__v),m.__&&(m.__=m.__e=null),g.__u&=-21);
return n.__e=v,c}
function T(e,t,n,r,i){var a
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
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=S[a]=b(null,o):h(o)?o=S[a]=b(x,{children:o}):o.constructor===d&&o.__b?o=S[a]=b(o.type,o.props,o.key,o.ref,o.__v):S[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=re(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>g?v--:i<g&&v++),typeof o.type!=`function`&&(o.__u|=4))):S[a]=null;
if(y){for(u=[],f=[],a=0;a<i;a++)if((o=S[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,f[a]=v+1
}for(v=u.length;a--;)f[a]&&(f[a]==v?v--:S[a].__u|=4)
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=ee(s)),de(s,s));
return r}
function ne(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=ne(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=ee(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function re(e,t,n,r){var i
,a=e.key
,o=e.type
,s=t[n]
,c=s&&!(2&s.__u)
;if(s===null&&a==null||c&&a==s.key&&o==s.type)return n;if(r>+!!c){for(i=n-1;i>=0;i--)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i;for(i=n+1;i<t.length;i++)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i}return-1}
function ie(e,t,n){n??=``,t[0]==`-`?e.setProperty(t,n):e[t]=n
}
function ae(e,t,n,r,i){var a
,o
;if(t==`style`){if(typeof n==`string`)e.style.cssText=n;
else{if(typeof r==`string`&&(e.style.cssText=r=``),r)for(t in r)n&&t in n||ie(e.style,t);
if(n)for(t in n)r&&n[t]===r[t]||ie(e.style,t,n[t])
}}else if(t[0]==`o`&&t[1]==`n`)typeof n!=`function`&&(n=null),(e.__e||={})[t]=n,n&&typeof r==`function`||(o=u[t]||(u[t]=oe(t)),(e.__a||={})[t]=l,a=t!=(t=t.replace(c,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function oe(t){return function(n){var r=this.__e
;if(r){if(r=r[t],n[s]==null)n[s]=l++;
else if(n[s]<this.__a[t])return;return r(e.event?e.event(n):n)}}}
function E(t,n,r,i,a,o,s,c,l,u){var f
,m
,h
,g
,y
,b
,C
,w
,T
,ne
,re
,ie
,ae
,oe
,E
,le
,D
,O
,k=n.type
;if(n.constructor!==d)return null;128&r.__u&&(l=32&r.__u,f=r.__c.__z)&&(n.__u|=l,m=o=[],f.nodeType==8?c=se(f,o):o.push(f),c=o[0]||c),(f=e.__b)&&f(n);
e:if(typeof k==`function`){h=s.length;
try{if(w=n.props,T=(f=k.prototype)&&f.render,ne=(f=k.contextType)&&i[f.__c],re=f?ne?ne.props.value:f.__:i,(g=r.__c)?(n.__c=g,2&g.__g&&(g.__g|=1)):(T?n.__c=g=new k(w,re):(n.__c=g=new S(w,re),g.constructor=k,g.render=fe),ne&&ne.sub(g),g.state||(g.state={}),g.__n=i,g.__g|=8,g.__h=[],g.__k=[]),T&&(g.__s||(g.__s=g.state),k.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=_({},g.__s)),_(g.__s,k.getDerivedStateFromProps(w,g.__s)))),y=g.props,b=g.state,g.__v=n,r.__c){if(w!==y&&T&&!k.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(w,re),n.__v==r.__v&&!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&!1===g.shouldComponentUpdate(w,g.__s,re)){n.__v!=r.__v&&(g.props=w,g.state=g.__s,g.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),p.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&s.push(g),c=ee(r);
break e}g.componentWillUpdate&&g.componentWillUpdate(w,g.__s,re),T&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(y,b,C)
})
}else T&&!k.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),T&&g.componentDidMount&&g.__h.push(g.componentDidMount);
g.context=re,g.props=w,g.__P=t,g.__g&=-5,ie=e.__r,ae=T?1:25;
do g.__g&=-9,ie&&ie(n),f=g.render(g.props,g.state=g.__s,g.context);
while(8&g.__g&&--ae);T&&(p.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(i=_({},i,g.getChildContext())),T&&r.__c&&g.getSnapshotBeforeUpdate&&(C=g.getSnapshotBeforeUpdate(y,b)),oe=f&&f.type===x&&f.key==null?f.props.children:f,w.__P&&(f=c,a=(t=w.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&de(e,e)
}),r.__k=null),c=r.__k&&ee(r,0)),c=te(t,oe,n,r,i,a,o,s,c,l,u),w.__P&&(n.__e=null,c=f),n.__u&=-161,m&&m.some(v),g.__h.length&&s.push(g),1&g.__g&&(g.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(D=o.indexOf(c||void 0))||(D=o.length);(O=o[D-1])&&O.nodeType==8;)D--;
for(;D<o.length;D++)if(O=o[D]){if(o[D]=null,E){if(O==le)break}else{if(O.nodeType!=8)break;O.data.startsWith(`$s`)&&(le=se(E=O))
}}}if(!E){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
E=c
}(f=se(E=n.__c.__z||(n.__c.__z=E)))?(n.__e=E,c=f):n.__e=c,c&&=c.nextSibling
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
,C=r.props||f
,w=n.props
,T=n.type
;if(T==`svg`?a=`http://www.w3.org/2000/svg`:T==`math`?a=`http://www.w3.org/1998/Math/MathML`:a||=`http://www.w3.org/1999/xhtml`,o){for(d=0;d<o.length;d++)if((y=o[d])&&(T?y.localName==T:y.nodeType==3)){t=y,o[d]=null;
break}}if(!t){if(S=u.ownerDocument||document,!T)return S.createTextNode(w);t=S.createElementNS(a,T,w.is?w:u),c&&=(e.__m&&e.__m(n,o),!1),o=null
}if(T){if(u=T==`template`&&t.content||t,o=T==`textarea`&&w.defaultValue!=null?null:o&&g.call(u.childNodes),!c&&o)for(C={},d=0;d<t.attributes.length;d++)C[(y=t.attributes[d]).name]=y.value;
for(d in C)y=C[d],d==`dangerouslySetInnerHTML`?h=y:d==`children`||d in w||d==`value`&&`defaultValue`in w||d==`checked`&&`defaultChecked`in w||ae(t,d,null,y,a);
for(d in w)y=w[d],d==`children`?_=y:d==`dangerouslySetInnerHTML`?p=y:d==`value`?b=y:d==`checked`?x=y:c&&typeof y!=`function`||C[d]===y||ae(t,d,y,C[d],a);
p?(c||h&&(p.__html==h.__html||p.__html==t.innerHTML)||(t.innerHTML=p.__html),n.__k=[]):(h&&(t.textContent=``),(T==`foreignObject`||a==`http://www.w3.org/1998/Math/MathML`&&m.test(T))&&(a=`http://www.w3.org/1999/xhtml`),te(u,_,n,r,i,a,o,s,o?o[0]:r.__k&&ee(r,0),c,l),o&&o.some(v)),c&&T!=`textarea`||(d=`value`,T==`progress`&&b==null?t.removeAttribute(d):b==null||b===t[d]&&(T!=`progress`||b)||ae(t,d,b,C[d],a),d=`checked`,x!=null&&x!=t[d]&&ae(t,d,x,C[d],a))
}else C===w||c&&t.data==w||(t.data=w);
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
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=b(x,{children:[t]}),a=[],o=[],E(n,n.__k,i||f,f,n.namespaceURI,i?null:n.firstChild?g.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),le(a,n.__k,o),n.__k.props.children=null
}
e={__e:function(e,t,n,r){for(var i
,o
,s
;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;
try{if((s=(o=i.constructor)&&o.getDerivedStateFromError)&&i.setState(o.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),s=1),s&&8&i.__g)return void(i.__g|=2)}catch(t){e=t
}}throw a=0,e}},t=0,n=function(e){return e!=null&&e.constructor===d},S.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=_({},this.state)),typeof e==`function`&&(e=e(_({},n),this.props)),e&&(_(n,e),this.__v&&(t&&this.__k.push(t),C(this)))
},S.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),C(this))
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
function j(e){return ge=5,ct(function(){return{current:e}},[])}
function ct(e,t){var n=at(7)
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
;function tn(){if(N>1)N--;
else{var e
,t=!1
;for((function(){var e=un
;for(un=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();on!==void 0;){var n=on
;for(on=void 0,sn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&pn(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(sn=0,N--,t)throw e}}
function nn(e){if(N>0)return e();ln=++cn,N++;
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
,N=0
,sn=0
,cn=0
,ln=0
,un=void 0
,dn=0
;function fn(e){if(M!==void 0){var t=e.n
;if(t===void 0||t.t!==M)return t={i:0,S:e,p:M.s,n:void 0,t:M,e:void 0,x:void 0,r:t},M.s!==void 0&&(M.s.n=t),M.s=t,e.n=t,32&M.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=M.s,t.n=void 0,M.s.n=t,M.s=t),t}}
function P(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
P.prototype.brand=en,P.prototype.h=function(){return!0},P.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?an(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},P.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&an(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},P.prototype.subscribe=function(e){var t=this
;return L(function(){var n=t.value
;an(function(){return e(n)})
},{name:`sub`})},P.prototype.valueOf=function(){return this.value},P.prototype.toString=function(){return this.value+``},P.prototype.toJSON=function(){return this.value},P.prototype.peek=function(){var e=this
;return an(function(){return e.value})},Object.defineProperty(P.prototype,"value",{get:function(){var e=fn(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(sn>100)throw Error(`Cycle detected`);{let e=this
;N!==0&&sn===0&&e.l!==ln&&(e.l=ln,un={S:e,v:e.v,i:e.i,o:un})
}this.v=e,this.i++,dn++,N++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{tn()
}}}});
function F(e,t){return new P(e,t)}
function pn(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function mn(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function hn(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function gn(e,t){P.call(this,void 0,t),this.x=e,this.s=void 0,this.g=dn-1,this.f=4
}
gn.prototype=new P,gn.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===dn))return!0;if(this.g=dn,this.f|=1,this.i>0&&!pn(this))return this.f&=-2,!0;var e=M
;try{mn(this),M=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return M=e,hn(this),this.f&=-2,!0},gn.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}P.prototype.S.call(this,e)
},gn.prototype.U=function(e){if(this.t!==void 0&&(P.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},gn.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(gn.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=fn(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}});
function I(e,t){return new gn(e,t)}
function _n(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){N++;
var n=M
;M=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,er(e),t}finally{M=n,tn()
}}}
function er(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,_n(e)
}
function tr(e){if(M!==this)throw Error(`Out-of-order effect`);hn(this),M=e,this.f&=-2;
try{8&this.f&&er(this)
}finally{tn()
}}
function nr(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,rn&&rn.push(this)
}
nr.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},nr.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,_n(this),mn(this),N++;
var e=M
;return M=this,tr.bind(this,e)},nr.prototype.N=function(){2&this.f||(this.f|=2,this.u=on,on=this)
},nr.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||er(this)
},nr.prototype.dispose=function(){this.d()
};
function L(e,t){var n=new nr(e,t)
;try{n.c()
}catch(e){throw n.d(),e}var r=n.d.bind(n)
;return r[Symbol.dispose]=r,r}
var rr
,ir
,ar=typeof window<`u`&&!!window.__PREACT_SIGNALS_DEVTOOLS__
,or=[]
;L(function(){rr=this.N
})();
function sr(t,n){e[t]=n.bind(null,e[t]||function(){})
}
function cr(e){if(ir){var t=ir
;ir=void 0,t()
}ir=e&&e.S()
}
function lr(e){var t=this
,r=e.data
,i=R(r)
;i.name=`ReactiveDom`,i.value=r;
var a=ct(function(){for(var e=t
,r=t.__v
;r=r.__;)if(r.__c){r.__c.__$f|=4;
break}var a=I(function(){var e=i.value.value
;return e===0?0:!0===e?``:e||``})
,o=I(function(){return!Array.isArray(a.value)&&!n(a.value)})
,s=L(function(){if(this.N=pr,o.value){var t=a.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,c=t.__$u.d
;return t.__$u.d=function(){s(),c.call(this)
},[o,a]},[])
,o=a[0]
,s=a[1]
;return o.value?s.peek():s.value}
lr.displayName=`ReactiveTextNode`,Object.defineProperties(P.prototype,{constructor:{configurable:!0,value:y(x,null).constructor},type:{configurable:!0,value:lr},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),sr(`__b`,function(e,t){if(cr(),typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof P&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
}}e(t)
}),sr(`__r`,function(e,t){if(e(t),t.type!==x){cr();
var n
,r=t.__c
;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=function(e,t){var n
;return L(function(){n=this
},{name:t}),n.c=e,n}(function(e){return function(){var t
;ar&&((t=this.y)==null||t.call(this)),e.__$f|=1,e.setState({})
}}(r),typeof t.type==`function`?t.type.displayName||t.type.name:``))),cr(n)
}}),sr(`__e`,function(e,t,n,r){cr(),e(t,n,r)
}),sr(`diffed`,function(e,t){cr();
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
;l===void 0?(l=ur(n,c,u,i),a[c]=l):l.o(u,i)
}}e(t)
});
function ur(e,t,n,r){var i=t in e&&e.ownerSVGElement===void 0
,a=F(n)
;return{o:function(e,t){a.value=e,r=t
},d:L(function(){this.N=pr;
var n=a.value.value
;r[t]!==n&&(r[t]=n,i?e[t]=n:n!=null&&(!1!==n||t[4]===`-`)?e.setAttribute(t,n):e.removeAttribute(t))
})}}
sr(`unmount`,function(e,t){if(typeof t.type==`string`){var n=t.__e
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
}),sr(`__k`,function(e){return an(e)}),sr(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),S.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function R(e,t){return ct(function(){return F(e,t)},[])}
var dr=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function fr(){nn(function(){for(var e
;e=or.shift();)rr.call(e)
})
}
function pr(){or.push(this)===1&&(e.requestAnimationFrame||dr)(fr)
}
var mr={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Send a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Cancel upload of {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,z=F(`en`)
,hr=F(null)
,gr=[`ar`,`fa`,`he`,`ur`]
,_r=`en`
,ei=[]
,ti=e=>`⁨${e}⁩`
;function ni(e,t={}){let n=F({code:`en`,texts:e})
,r=async r=>{let i=t[r]
;n.value=i?{code:r,texts:(await i()).default}:{code:`en`,texts:e}
}
;return ei.push(r),_r!==`en`&&r(_r).catch(()=>{}),(t,r={})=>{let{code:i,texts:a}=n.value
,o=a[t]??e[t]
;return function(e,t,n){return e.replace(/\{(\w+)\}/g,(e,r)=>{let i=t[r]
;return typeof i==`number`?new Intl.NumberFormat(n).format(i):i??e})}(typeof o==`object`?ri(o,i,r):String(o),r,i)}}
function ri(e,t,{count:n=0}){return e[new Intl.PluralRules(t).select(Number(n))]??e.other}
function ii(e,t){for(let n
 of e){let e=n.toLowerCase().split(/[-_]/)[0]??``
;if(t.includes(e))return e}return`en`}
var ai=(function(){let e=typeof document<`u`&&document.createElement(`link`).relList
;return e&&e.supports&&e.supports(`modulepreload`)?`modulepreload`:`preload`})()
,oi=function(e,t){return new URL(e,t).href}
,si={}
,ci={}
,li=function(e){return e.pathname.endsWith(`.css`)}
,ui=function(e,t,n){if(t in e)return e[t];let r=n()
;if(!r){e[t]=void 0;
return}let i=r.then(()=>{e[t]=void 0
},n=>{throw delete e[t],n})
;return e[t]=i,i}
,B=function(e,t,n){let r=Promise.resolve()
;if(t&&t.length>0){let e
,i=document.querySelector(`meta[property=csp-nonce]`)
,a=i?.nonce||i?.getAttribute(`nonce`)
;r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r
;t=oi(t,n);
let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url))
,o=li(i)
;return ui(si,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};
let t=document.getElementsByTagName(`link`)
;for(let n=t.length-1
;n>=0;n--){let r=t[n]
;e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)
}}let t=o?e.styles:e.all
,n=o?ci[i.href]:void 0
;if(!n&&t.has(i.href))return;let r=document.createElement(`link`)
;if(r.rel=o?`stylesheet`:ai,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete ci[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(ci[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)
}
;r.addEventListener(`load`,n),r.addEventListener(`error`,n)
})})}).filter(e=>e!==void 0))
}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0})
;if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}
return r.then(t=>{for(let e
 of t||[])e.status===`rejected`&&i(e.reason);
return e().catch(i)})}
,di={ar:()=>B(()=>import(`./customer-ar.js`),[],import.meta.url),de:()=>B(()=>import(`./customer-de.js`),[],import.meta.url),es:()=>B(()=>import(`./customer-es.js`),[],import.meta.url),fr:()=>B(()=>import(`./customer-fr.js`),[],import.meta.url),it:()=>B(()=>import(`./customer-it.js`),[],import.meta.url),ja:()=>B(()=>import(`./customer-ja.js`),[],import.meta.url),nl:()=>B(()=>import(`./customer-nl.js`),[],import.meta.url),pl:()=>B(()=>import(`./customer-pl.js`),[],import.meta.url),pt:()=>B(()=>import(`./customer-pt.js`),[],import.meta.url),tr:()=>B(()=>import(`./customer-tr.js`),[],import.meta.url),zh:()=>B(()=>import(`./customer-zh.js`),[],import.meta.url)}
,fi=[`en`,...Object.keys(di)]
,V=ni(mr,di)
,pi=[`byte`,`kilobyte`,`megabyte`,`gigabyte`]
;function mi(e){let t=e<1e3?0:Math.min(3,Math.floor(Math.log2(e)/10)||1)
,n=e/1024**t
,r=t?`short`:`long`
,i={style:`unit`,unit:pi[t]??`byte`,unitDisplay:r,maximumFractionDigits:+(n<10)}
;return new Intl.NumberFormat(z.value,i).format(n)}
var hi={too_large:`refused.tooLong`,malformed_field:`refused.text`,session_closed:`refused.ended`,session_stopped:`refused.ended`,not_in_session:`refused.gone`,wrong_session:`refused.gone`,no_session:`refused.gone`,token_missing:`refused.gone`,token_bad:`refused.gone`,token_expired:`refused.gone`,too_fast:`refused.busy`,too_many:`refused.busy`,too_many_sessions:`refused.busy`,no_service:`refused.service`,identity_required:`refused.signIn`,identity_bad:`refused.signIn`,file_too_large:`refused.fileLarge`,files_full:`refused.fileFull`,too_many_files:`refused.fileFull`,file_type:`refused.fileType`,file_harmful:`refused.fileHarmful`,no_agent_yet:`refused.fileEarly`,files_off:`refused.files`,no_file_store:`refused.files`}
,gi=({code:e,limit:t=0})=>V(e&&hi[e]||`refused.other`,{size:mi(t)})
,_i=new Map
;function ea(e,t){let n=`${z.value} ${e}`
,r=_i.get(n)
;if(r)return r;let i=new Intl.DateTimeFormat(z.value,t)
;return _i.set(n,i),i}
var ta={hour:`numeric`,minute:`2-digit`}
,H=e=>ea(`time`,ta).format(new Date(e))
,na=e=>ea(`full`,{dateStyle:`full`,timeStyle:`short`}).format(new Date(e))
;function ra(e,t){let n=e=>new Date(e).setHours(12,0,0,0)
;return Math.round((n(t)-n(e))/864e5)}
function ia(e,t=Date.now()){let n=ra(e,t)
;if(n===0||n===1)return function(e){let t=new Intl.RelativeTimeFormat(z.value,{numeric:`auto`}).format(e,`day`)
;return t.charAt(0).toLocaleUpperCase(z.value)+t.slice(1)}(-n);let r=new Date(e).getFullYear()===new Date(t).getFullYear()
,i={weekday:`long`,day:`numeric`,month:`long`}
;return ea(r?`day`:`year`,r?i:{...i,year:`numeric`}).format(new Date(e))}
var aa={day:86400,hour:3600,minute:60,second:1}
;function oa(e){let[t,n]=Object.entries(aa).find(([,t])=>e%t===0)??[`second`,1]
;return new Intl.NumberFormat(z.value,{style:`unit`,unit:t,unitDisplay:`long`}).format(e/n)}
var sa=e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`
;function ca(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var la=e=>ca(e)>.179?`#000`:`#fff`
;function ua(e,t){let[n,r]=[ca(e),ca(t)].sort((e,t)=>t-e)
;return(n+.05)/(r+.05)}
var da=[255,255,255]
,fa=[0,0,0]
,pa=(e,t,n)=>e.map((e,r)=>e+((t[r]??0)-e)*n)
;function ma(e,t){let n=ca(t)>.4?fa:da
;for(let r=0
;r<1;r+=.04){let i=pa(e,n,r)
;if(ua(i,t)>=4.6)return i}return n}
function ha(e,t){let n=function(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}(e)
;if(!n)return null;let r=t?[31,41,44]:da
,i=ma(n,r)
,a=ua(n,da)>1.2&&ua(n,da)<3
,o=a?n:ma(n,da)
,s=ua(i,da)>=4.5?da:fa
;return{"--accent":sa(i),"--on-accent":sa(s),"--call":sa(o),"--on-call":la(o),...a&&{"--fill":sa(n),"--on-fill":la(n)},"--mine":sa(pa(n,r,.84))}}
function U(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var ga=e=>20+Math.random()*Math.min(4e3,100*2**e)
,_a=e=>new Promise(t=>setTimeout(t,e))
;function eo(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var to=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,no=e=>e===0||e===429||e>=500
,ro=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return no(this.status)}
}
,io=6e5
;function ao(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var oo=class{constructor(e){this.clock=new to,this.turn=0,this.uid=()=>U(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?co(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(ao(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new ro(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=lo(p)
;if(f.ok)return v;throw new ro(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:io}
,a={...t().query,id:this.uid()}
;return uo(()=>r.signal?.aborted?so():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function so(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var co=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;function lo(e){try{return e?JSON.parse(e):null}catch{return null}}
async function uo(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof ro)||!e.retryable)throw e;t(e),await _a(Math.max(e.retryAfterMs,ga(n)))
}}
var fo=[1e3,2e3,2e3]
;function po(e,t=()=>{}){let n=0
;return()=>{let r
;return new Promise((i,a)=>{let o=()=>{let e=fo[n]
;e&&(r=setTimeout(s,e*(1+Math.random()/4)))
}
,s=()=>{n+=1,t(),e().then(i,e=>{e instanceof ro&&e.retryable||a(e)
}),o()
}
;e().then(i,a),o()
}).finally(()=>clearTimeout(r))}}
var mo=200
,ho=4e3
,go=4
,_o=4
,es=5e3
,ts=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(ho,Math.max(mo,go*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>_o?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*es?!1:(this.refilledAt=t+es,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(ho,t-e)-this.responseTime)/4)
}
}
,ns={visible:1500,hidden:25e3}
,rs={after:15e3,shortest:500,spread:2500}
,is=1
,as=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new ts(Math.random()),this.socket=null,this.second=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=eo([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===is&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??ns.visible:ns.hidden}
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
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>rs.after?rs.shortest+Math.random()*rs.spread:0}
async drop(e){let t=this.opened
,n=t&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),ga(this.attempt)+this.idleDelay()))
}
}
,os=3e3
,ss=e=>`${e.seq} ${e.at} ${e.type}`
,cs=0
;function ls(){return cs=Math.max(cs+1,Date.now()*1e3)}
var us=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===ss(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,ss(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
post(e){let t={...e,id:e.id??(this.options.uid??U)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:ls(),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},os),this.sendNext()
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
;if(!a||a.state===`sent`)return this.changed();no(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
}
end(){for(let{frame:e,state:t}
of this.outbox)e.op===`send`&&t===`sending`&&this.reject({id:e.id,status:410,code:`session_closed`})
}
rewind(){this.disconnected(),this.seq=0,this.knownSeq=0,this.unverified=!1,this.fingerprints.clear(),this.options.store.remove(`${this.options.name}.seq`);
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
;function ds(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}
var fs={send:`POST /v1/sessions/{session}/messages`,notice:`POST /v1/sessions/{session}/notices`,typing:`POST /v1/sessions/{session}/typing`,data:`POST /v1/sessions/{session}/data`,leave:`POST /v1/sessions/{session}/leave`,close:`POST /v1/sessions/{session}/close`}
,ps={waitSeconds:5,timeoutMs:8e3}
,ms=class{constructor(e){this.polling=!1,this.pollLoop=0,this.stopped=!1;
let{thread:t,onState:n,onEnd:r}=e
;this.options=e,this.socket=new as({path:()=>`v1/sessions/${e.session}/ws?from=${t.from}`,token:e.token,network:e.network,onFrame:e=>this.receive(e),onConnect:()=>{this.polling=!1,t.resume(),n(`connected`),t.connected()
},onDisconnect:()=>{t.disconnected(),n(`reconnecting`)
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
transmit(e){this.polling?this.post(e):this.socket.send(e)
}
receive(e){e.typing?this.options.onTyping(e.typing):ds(this.options.thread,e)
}
async onLost(e){if(this.polling)return _a(3e4).then(()=>!0);if(this.options.onState(`reconnecting`),e<3||e%3!=0)return!0;try{await this.fetch(0)
}catch(e){return!this.stopIfFatal(e)}return this.stopped||this.poll(),!0}
stopIfFatal(e){return!(e instanceof ro)||![401,403,404,410].includes(e.status)?!1:(this.stop(),this.options.onEnd(e.status===410?`over`:`token`),!0)}
async fetch(e){let{session:t,thread:n,token:r,network:i}=this.options
,a={from:n.seq,wait:e,limit:500}
,o={token:r(),path:{session:t},query:a,timeoutMs:e?ps.timeoutMs:void 0}
,s=()=>i.call(`GET /v1/sessions/{session}/events`,o)
,c=await(e?s:po(s,()=>i.turn++))().catch(e=>{throw e.code===`rewound`&&n.rewind(),e})
;for(let e
 of c.events)n.accept(e)
}
async poll(){let{thread:e,onState:t}=this.options
,n=++this.pollLoop
;this.polling=!0,t(`connected`),e.connected();
for(let e=0
;this.polling&&!this.stopped&&n===this.pollLoop;){try{await this.fetch(e?0:ps.waitSeconds),e=0
}catch(r){if(this.stopIfFatal(r)||n!==this.pollLoop)return;e+=1,t(`reconnecting`),await _a(ga(e))
}e===0&&this.polling&&t(`connected`)
}}
async post(e,t=!1){let{session:n,thread:r,token:i}=this.options
,{op:a,...o}=e
,{id:s}=o
,{watchdog:c}=this.socket
,l=performance.now()
,u=()=>this.polling&&r.outbox.some(e=>e.frame.id===s&&e.state===`sending`)
,d=setTimeout(()=>!t&&u()&&c.spend(performance.now())&&this.post(e,!0),2*c.delay)
;try{let e=await this.options.network.request(fs[a]??``,{token:i(),path:{session:n},body:o})
;c.measure(l,performance.now()),t&&u()&&this.poll(),s&&r.acknowledge({...e,id:s})
}catch(e){if(!s||t||!(e instanceof ro))return;let{status:n,code:i,message:a,retryAfterMs:o}=e
;r.reject({...e.details,id:s,status:n,code:i,detail:a,retry_ms:o})
}finally{clearTimeout(d)
}}
}
,hs=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
;function gs(e){let t=new Map(e.map(e=>[e.seq,e]))
;for(let n
 of e){let e=n.type===`message_edited`&&t.get(n.of)
;e&&e.type===`message`&&t.set(n.of,{...e,text:n.text}),n.type===`message_deleted`&&(t.delete(n.seq),t.set(n.of,{...n,seq:n.of,at:t.get(n.of)?.at??n.at}))
}return[...t.values()].sort((e,t)=>e.seq-t.seq)}
var _s=(e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``)
,ec=3e3
,tc=6e4
,nc=50
,rc=({reply:e,async:t})=>!!(e?.deferred||e?.parked||t&&e?.opens_at)
,ic=class{constructor(e,t){this.isQueued=!1,this.status=null,this.turn=0,this.load=e,this.onChange=t
}
follow(e){if(e.type===`joined`&&e.party.role===`agent`)return this.over();e.type===`queued`&&(this.isQueued=!0);
let t=e.type===`data`?Object.keys(e.set??{}):[]
,n=e.type===`message`&&this.status?.reply?.needs_message
;(t.includes(`system.deferred`)||t.includes(`customer.email`)||n||e.type===`queued`||e.type===`left`)&&this.schedule(nc)
}
over(){this.cancel(),this.isQueued=!1,this.status=null
}
cancel(){this.turn+=1,clearTimeout(this.timer)
}
schedule(e){this.cancel(),this.timer=setTimeout(()=>void this.read(),e)
}
async read(){let{turn:e}=this
,t=await this.load().catch(()=>null)
;if(e!==this.turn||(t&&t.state!==`online`?this.over():t&&(this.status=t),this.onChange(),e!==this.turn))return;let n=t&&rc(t)
;(!t||n||this.isQueued)&&this.schedule((n?tc:ec)+Math.random()*1e3)
}
}
,ac=30
,oc=8e3
,sc=class{constructor(e){this.mine=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map,this.markedRead=0;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new us({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.mine.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.mine.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),oc))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
}
markRead(){let e=this.eventList.filter(e=>hs(e)&&e.by!==void 0&&!this.mine.has(e.by)).pop()
;!e||e.seq<=this.markedRead||!this.thread.live||(this.markedRead=e.seq,this.thread.post({op:`notice`,kind:`read`,seq:e.seq}))
}
dispose(){clearTimeout(this.flushTimer);
for(let e
 of this.typingTimers.values())clearTimeout(e);
this.thread.dispose()
}
redact({of:e,ranges:t,field:n}){this.eventList=this.eventList.map(r=>{if(r.seq!==e)return r;let{content:i,answer:a,...o}=r
,s=n===`text`?r:o
,c=n??`text`
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&_s(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),hs(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.mine.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.markedRead=Math.max(this.markedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read))
}
clear(){this.eventList=[],this.partyMap=new Map,this.mine.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=ac?this.flush():this.flushTimer=setTimeout(()=>this.flush(),ac-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,cc=36e5
,lc=24*cc
;function uc(e,t){return e.add(t),()=>void e.delete(t)}
var dc=class{constructor(e,t){this.listeners=new Set,this.eventListeners=new Set,this.line=`connecting`,this.ended=``,this.step=``,this.questionSeq=0,this.eventCount=-1,this.isStopped=!1,this.deviceRequests=Promise.resolve(),this.getSnapshot=()=>this.state,this.subscribe=e=>uc(this.listeners,e),this.publish=()=>{let{transcript:e,ended:t,step:n}=this
,{status:r,isQueued:i}=this.queue
,a=this.eventCount===e.eventList.length?this.state.events:gs(e.eventList)
,o=a.find(e=>e.seq===this.questionSeq)
;this.eventCount=e.eventList.length,this.state={events:a,parties:e.partyMap,outbox:e.thread.outbox.map(e=>({...e})),typists:e.typingMap,answers:e.answerMap,read:e.readUpTo,queue:i?{...r?.queue}:null,status:r,question:o?.type===`message`&&(n||!t)?o:null,step:n,connection:t||this.isStopped?`ended`:this.line,ended:t,storageFailed:this.client.store.hasFailed},fc(this.listeners,void 0)
};
let{session:n,party:r}=t
,{network:i,store:a}=e
;this.session=n,this.party=r,this.client=e,this.visit=t,this.queue=new ic(()=>e.call(`GET /v1/sessions/{session}`,this.access),this.publish),this.transcript=new sc({session:n,store:a,uid:i.uid,isMe:e=>e.party===r,transmit:e=>this.connection.transmit(e),reconnect:()=>this.connection.reconnect(),probe:()=>this.connection.probe(),onEvent:e=>this.apply(e),onChange:this.publish}),this.connection=new ms({session:n,network:i,token:()=>t.token,thread:this.transcript.thread,onTyping:e=>this.transcript.setTyping(e),onState:e=>{this.line=e,this.publish()
},onEnd:e=>{this.step=``,this.ended||=e,e===`over`&&this.transcript.thread.end(),this.stop()
}}),a.onFailure=this.publish,this.connection.start(),this.renewal=setInterval(()=>this.renew(),cc),this.renew()
}
onEvent(e){return uc(this.eventListeners,e)}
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
,{url:n}=await uo(()=>this.client.call(`GET /v1/sessions/{session}/files/{seq}`,t))
;return this.client.network.url(n)}
typing(e,t){this.transcript.thread.live&&this.connection.transmit({op:`typing`,on:e,...e?{preview:t}:{}})
}
markRead(){this.transcript.markRead()
}
registerDevice(e,t=this.visit.device??this.client.network.uid()){let n={token:this.visit.token,path:{session:this.session,device:t}}
;this.client.update(this.visit,{device:t});
let r=()=>this.client.call(`DELETE /v1/sessions/{session}/push/{device}`,n)
,i=()=>this.client.stored?.session===this.session||!this.isStopped
,a=()=>uo(async()=>{e&&i()&&await this.client.call(`PUT /v1/sessions/{session}/push/{device}`,{...n,body:e}),e&&i()||await r()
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
stop(){this.isStopped=!0,clearInterval(this.renewal),this.connection.stop(),this.queue.over(),this.publish()
}
clear(){this.ended=`reset`,this.visit.token=this.step=``,this.transcript.dispose(),this.transcript.thread.outbox=[],this.transcript.clear()
}
apply(e){this.transcript.eventList.length===1&&(this.ended=this.step=``),e.type===`flow`&&(this.step=e.state===`begun`?e.step:``),(e.type===`closed`||e.type===`left`&&e.party===this.party)&&(this.ended=`over`),e.type===`message`&&e.content&&!/link|media/.test(e.content.type)&&(this.questionSeq=e.seq),e.type===`message`&&e.by===this.party&&(this.questionSeq=0),this.ended||this.isStopped?this.queue.over():this.queue.follow(e),e.type===`joined`&&this.publish(),fc(this.eventListeners,e)
}
async renew(){let{issued:e=0,expires_at:t}=this.visit
;if(Date.now()<Math.min(e+lc,Date.parse(t)-lc))return;let n=await this.client.call(`POST /v1/sessions/{session}/token`,this.access).catch(()=>null)
;n&&this.visit.token&&this.client.update(this.visit,{...n,issued:Date.now()})
}
}
;function fc(e,t){for(let n
 of e)queueMicrotask(()=>e.has(n)&&n(t))
}
function pc(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}}
var mc=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,hc=class{constructor(e,t){this.area=pc(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||mc(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{mc(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&mc(r,e,n.getItem(e))).catch(this.fail))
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
;function gc(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var _c=e=>!!e?.session
;function el(e,t,n){let{key:r,contact:i,data:a,invitation:o,resume:s,continues:c,invited:l=``}=t
;if(s)return e(`POST /v1/sessions/{session}/resume`,{path:{session:l},body:{token:s}});let[u,d,f]=[t.nick,t.text,t.identity].map(e=>e||void 0)
,p={"Idempotency-Key":r}
;return c&&d?e(`POST /v1/sessions/{session}/continue`,{path:{session:l},token:c,header:p,body:{text:d}}):o?e(`POST /v1/sessions/{session}/join`,{path:{session:l},header:p,body:{invitation:o,nick:u}}):e(`POST /v1/sessions`,{header:p,body:{service:n,nick:u,text:d,contact:i,data:a,identity:f}})}
var tl=3e3
,nl=32
,rl=`unknown`
,il=new WeakMap
,al=new Set
;function ol(e){let{urls:t,service:n,name:r=n,storage:i,crypto:a=globalThis.crypto,...o}=e
,s=(e,t,n)=>{if(!t)throw TypeError(`Holdfast: ${e} must be ${n}`)}
;s(`urls`,t?.[0]&&t.every?.(e=>/^https?:\/\/[^?#\s]+$/.test(e)),`a list of HTTP URLs`),s(`service`,n?.trim?.(),`a name`),s(`name`,r?.trim?.(),`a name`),s(`storage`,!i||!!i.setItem&&(`key`in i||i.getAllKeys),`like localStorage or AsyncStorage`),s(`crypto`,a?.getRandomValues,`an object with getRandomValues`);
let c={fetch:globalThis.fetch,WebSocket:globalThis.WebSocket,identity:s,onRetry:s}
;for(let e
 of Object.keys({...c,...o}))s(e,e in c,`a known option`),s(e,typeof(o[e]??c[e])==`function`,`a function`);
return new cl(e)}
var sl=e=>e?gc(e):``
,cl=class{constructor(e){this.turn=0,this.options=e,this.network=new oo(e),this.call=this.network.call,this.clock=this.network.clock;
let{storage:t}=e
,n=t&&il.get(t)
;n?.hasFailed||n?.reload(),this.store=n??new hc(t??`localStorage`,`holdfast.`),t&&this.store.settled&&il.set(t,this.store),this.name=e.name??e.service,this.key=`visit.${this.name}`
}
visits(){return new Map(this.store.keys(`visit.`).map(e=>[e.slice(6),this.store.get(e)]))}
async owner(){await this.store.settled;
let e=this.stored
;if(!e||(e.subject??rl)!==rl)return e?.subject??``;let t=e.session?void 0:sl(e.identity)
;for(let n=0
;e.session&&t===void 0&&n<nl;n+=1){let n={token:e.token,path:{session:e.session}}
,r=await uo(()=>this.call(`GET /v1/sessions/{session}`,n)).catch(()=>null)
;t=r?r.identity_hash:rl
}return t??=rl,this.stored?.key===e.key&&this.store.set(this.key,{...this.stored,subject:t}),t}
service(e){return uo(()=>this.call(`GET /v1/services/{service}`,{path:{service:this.options.service},query:{language:e}}))}
async start(e={}){let t=await this.identify()
;if(this.creation)throw Error(`Holdfast: start is in progress`);this.forget();
let n={...e,key:this.network.uid(),identity:t,subject:sl(t)}
;return this.store.set(this.key,n),this.create(n)}
async resume({preferStored:e=!1,anyOwner:t=!1}={}){let n=await this.identify()
,{service:r}=this.options
,[i,a]=[this.stored,sl(n)]
;if(this.unregister(),i&&i.subject!==``&&!n&&!t)return this.stop(),null;if(i&&!_c(i))return this.create(i);if(n&&(!i||Date.parse(i.expires_at)<Date.now())){let e=await this.retry(async e=>(e&&(n=await this.refresh(a)??n),this.call(`POST /v1/sessions/current`,{body:{service:r,identity:n??``}}))).catch(e=>{if(e.status!==405)throw e})
;if(this.stored?.key!==i?.key)return this.resume();if(e)return this.open({key:this.network.uid(),...i,subject:a},e)}else if(n&&i&&!e){let e=this.watch()
,t=await this.findSuccessor(i,n).catch(()=>null)
;e()||so();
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
 of al)e();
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
;if((this.stored??n).key===n.key&&this.store.set(this.key,n),!t&&this.current?.session===n.session)return this.current;this.current&&this.stop(),e.session!==n.session&&this.store.clear(`session.${e.session}.`);
let[r,i]=[new dc(this,n),this.watch()]
,a=()=>{i()||(this.stop(),r.clear())
}
,o=eo([`storage`,`pageshow`],a)
;return al.add(a),this.stopListening=()=>al.delete(a)&&o(),this.current=r,r}
async retry(e){let t=this.watch()
,n=0
,r=await uo(po(async()=>t()?e(n++>0):so(),()=>this.network.turn++),this.options.onRetry)
;return t()?r:so()}
watch(){let e=()=>`${this.turn} ${this.store.get(`reset.all`)} ${this.store.get(`reset.${this.key}`)}`
,t=e()
;return()=>e()===t}
async identify(){let{turn:e}=this
;await this.store.settled;
let t=this.watch()
,n=await this.options.identity?.()||void 0
;e===this.turn&&t()||so();
let{stored:r}=this
;return n&&r&&r.subject!==``&&r.subject!==sl(n)&&await this.reset([...this.visits()].flatMap(([e,t])=>t?.subject===r.subject?e:[])),n}
async findSuccessor({session:e,token:t,party:n},r){let i=tl
,a=await this.call(`GET /v1/sessions/{session}`,{token:t,path:{session:e},timeoutMs:i}).then(({state:e,parties:t})=>e===`online`&&t.some(e=>e.party===n),e=>e.retryable)
,o={service:this.options.service,identity:r}
;return a?null:this.call(`POST /v1/sessions/current`,{body:o,timeoutMs:i})}
async refresh(e){try{let t=e&&await this.options.identity?.()
;return t&&sl(t)===e?t:void 0}catch{throw new ro(0)}}
create(e){let{key:t,subject:n,contact:r,invitation:i,text:a}=e
,{turn:o}=this
;return this.creation??=this.retry(async()=>(await this.store.settled,el(this.call,{...e,identity:await this.refresh(n)??e.identity},this.options.service))).then(e=>{this.creation=void 0;
let o=this.open({key:t,subject:n,email:r?.email},e)
;return i&&a&&o.send(a),o},t=>{throw o===this.turn&&this.forget(e),t}),this.creation}
unregister(){for(let e
 of this.store.keys(`unregister.`)){let t=()=>this.store.remove(e)
,n={...this.store.get(e),keepalive:!0}
;uo(()=>this.network.request(`DELETE /v1/sessions/{session}/push/{device}`,n)).then(t,t)
}}
}
,ll=new hc(`localStorage`,`holdfast.`)
,ul=()=>ll.set(`hasWidget`,!0)
;function dl(e){ll.get(`hasWidget`)||ll.remove(e)
}
var fl=new URLSearchParams(location.search)
,pl=function(){let e=new URLSearchParams(location.hash.slice(1))
,t=e.get(`session`)??``
,n=[`invitation`,`resume`,`unsubscribe`].find(t=>e.has(t))
,r=n?`link.invited.${t}/${n}`:history.state?.link
;if(!r)return e;if(window.addEventListener(`pageshow`,({persisted:e})=>{e&&dl(r),e&&!ll.get(r)&&(document.body.replaceChildren(),location.reload())
}),n)return ll.set(r,`${e}`),history.replaceState({link:r},``,`${location.pathname}${location.search}#${new URLSearchParams({session:t})}`),e;let[i]=performance.getEntriesByType(`navigation`)
;return i?.type!==`reload`&&dl(r),new URLSearchParams(ll.get(r)??``)}()
,ml=pl.get(`invitation`)
,hl=pl.get(`session`)
;function gl(e){let t=pl.get(e)
;return hl&&t?{session:hl,token:t}:null}
var W={service:fl.get(`service`)?.trim()||`support`,title:fl.get(`title`)??``,language:fl.get(`language`)??``,accent:fl.get(`accent`)??``,theme:fl.get(`theme`)??``,invited:ml&&hl?{invitation:ml,session:hl}:null,resume:gl(`resume`),unsubscribe:gl(`unsubscribe`),notify:pl.has(`notify`)}
,_l=[W.language.replace(`_`,`-`),...navigator.languages].filter(Boolean)
,eu=window.parent!==window
,tu=eu?void 0:window.HoldfastHost
,nu=eu||!!tu
,ru=Symbol.for(`pv`)
,iu=0
;function G(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ru,__v:--iu,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var K=e=>({size:t,mirror:n,class:r})=>G(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,au=K(()=>G(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,ou=K(()=>G(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,su=K(()=>G(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,cu=K(()=>G(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,lu=K(()=>G(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,uu=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,du=K(()=>G(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,fu=K(()=>G(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,pu=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,mu=K(()=>G(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,hu=K(()=>G(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,gu=K(()=>G(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,_u=K(()=>G(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,ed=K(()=>G(x,{children:[G(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),G(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,td=K(()=>G(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,nd=K(()=>G(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,rd=K(()=>G(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
;function q({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return G(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&G(r,{}),a]})}
function id({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=lt()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return G(`div`,{class:`labelled`,children:[G(`label`,{class:`label`,for:u,children:[e,` `,t&&G(`span`,{class:`soft`,children:t})]}),i?G(`select`,{...f,...c,children:[a!==void 0&&G(`option`,{value:``,children:a}),i.map(e=>G(`option`,{value:e.value,children:e.label},e.value))]}):r?G(`textarea`,{rows:r,dir:`auto`,...f,...c}):G(`input`,{dir:`auto`,...f,...c}),n&&G(`p`,{class:`trouble`,id:d,children:n})]})}
function ad({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return G(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?G(n,{}):i})}
var od=1e3
,sd=5e3
,cd=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),sd),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+od-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,ld=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ud(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=j(null)
,l=j(r)
;l.current=r;
let u=ct(()=>new cd((e,t)=>l.current?.(e,t)),[])
,d=t.value
;st(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),ld||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d]),ot(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let e=c.current?.value.trimEnd()??``
;e.trim()&&(t.value=``,u.stop(),n(e),c.current?.focus())
}
;return G(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,G(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??V(`write.label`),placeholder:e.hint??V(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:e=>{i?.(e)||e.key!==`Enter`||e.shiftKey||e.isComposing||e.keyCode===229||(e.preventDefault(),f())
}}),o??G(q,{type:`submit`,primary:!0,iconLabel:V(`write.send`),icon:_u,class:`send`})]})}
var dd=new Map
,fd=new hc(`sessionStorage`,`holdfast.tab.`)
;function pd(e,t){let n=e.prefix+t
,r=dd.get(n)
;if(r)return r;let i=F(fd.get(n)??e.get(t)??``)
;return L(()=>{fd.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),dd.set(n,i),i}
var md=(e,t)=>e.keys(``).some(n=>t(e.prefix+n))||fd.keys(``).some(e=>t(e)&&fd.get(e))
;function hd(e){for(let[t,n]
of dd)e(t)&&(n.value=``);
for(let t
 of fd.keys(``).filter(e))fd.remove(t)
}
function gd(e){return e.type===`message`?tf(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var _d={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ef=({kind:e})=>_d[e]??!0
;function tf({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function nf({model:e,audience:t=`all`,low:n=!1,guard:r}){let{files:i}=e
,a=j(null)
,o=!!i?.limits.value?.allowed
,s=j(void 0)
,c=j(void 0)
;return c.current=e=>i?.add(e,t,r?.()),ot(()=>void i?.loadLimits(),[i]),ot(()=>{let e=a.current?.closest(`section`)
;if(i&&e&&o)return af(e,e=>c.current?.(e))},[i,o]),!i||!o?null:G(x,{children:[G(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:i.limits.value?.types.join(`,`),onClick:()=>s.current=r?.(),onChange:({currentTarget:e})=>{i.add(e.files??[],t,s.current),e.value=``
}}),G(q,{bare:!0,small:n,class:`attach`,iconLabel:V(`file.send`),icon:fu,onClick:()=>a.current?.click()})]})}
var rf=e=>[...e?.files??[]]
;function af(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=rf(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t(n))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=rf(e.dataTransfer)
;n.length&&(e.preventDefault(),t(n))
}),()=>{i(!1),n.abort()
}}
var of=[410,413,415,422]
;function sf({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?G(`div`,{class:`pending files`,role:`group`,"aria-label":V(`file.pending`),children:n.uploads.value.map(n=>G(cf,{upload:n,model:e,explain:t},n.id))}):null}
function cf({upload:{id:e,file:t,sent:n,audience:r,error:i},model:a,explain:o=gi}){let s=ti(t.name)
,c=()=>a.files?.cancel(e)
;return G(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[G(`div`,{class:`what file`,children:[G(td,{size:`large`}),G(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&G(q,{bare:!0,small:!0,class:`drop`,iconLabel:V(`file.cancel`,{file:s}),icon:hu,onClick:c}),!i&&G(`progress`,{max:t.size||1,value:n,"aria-label":V(`file.progress`,{file:s})})]}),i?G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:o(i)}),!of.includes(i.status??0)&&G(q,{onClick:()=>a.files?.retry(e),children:V(`file.again`)}),G(q,{bare:!0,onClick:c,children:V(`talk.throwAway`)})]}):G(`span`,{class:`at`,children:t.size>0&&V(`file.sent`,{sent:mi(n),all:mi(t.size)})})]})}
function lf({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function uf(e,{picked:t=[],values:n={}}){let r=lf(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
function df(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function ff(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
var pf=import.meta.url
,mf=new URL(`..`,pf)
,hf=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,gf=String.raw`\p{sc=Latin}\d`
,_f=`[${gf}-]{1,63}`
,ep=String.raw`[${gf}][${gf}._%+'-]{0,63}@(?:${_f}\.){1,8}\p{sc=Latin}{2,24}`
,tp=RegExp(`(${hf})|${ep}`,`giu`)
,np=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,rp=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${np}`,`iu`)
,ip=200
,ap={")":`(`,"]":`[`,"}":`{`}
;function op(e){let t=rp.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):ap[r]&&i.pop()?.bracket!==ap[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function sp(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var cp=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,lp=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,up=e=>new URL(sp(e)??`about:blank`).hostname.replace(/^www\./,``)
;function dp(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(ep,`gu`))?.some(e=>e!==o))return!0;let s=up(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&fp(a).some(e=>typeof e!=`string`&&up(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(cp)??[]).some(e=>!lp.test(e)&&!`.${s}`.endsWith(`.${up(`https://${e}`)}`))}
function fp(e){let t=[]
,n=0
;tp.lastIndex=0;
for(let r=0
;r<ip;r+=1){let r=tp.exec(e)
;if(!r)break;let i=r[1]?op(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:sp(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,tp.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var pp=F(null)
,mp=8
,hp
;async function gp(){for(let e=0
;e<mp&&!pp.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,mf).href
;try{pp.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}hp=void 0
}
function _p({href:e,dir:t,children:n}){return G(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function em({text:e}){return G(x,{children:ct(()=>fp(e),[e]).map((e,t)=>typeof e==`string`?e:G(_p,{href:e.href,dir:`ltr`,children:e.text},t))})}
function tm(e,t=!1){if(typeof e==`string`)return t?e:G(em,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?sp(e.href??``):null
;if(n===`hr`)return G(`hr`,{});if(a&&dp(rm(e),a)){let t=G(_p,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[rm(e),` (`,t,`)`]}let o=r.map(e=>tm(e,t||a!==null))
;return a?G(_p,{href:a,children:o}):n===`a`?t||!e.href||e.href===rm(e)?o:[o,` (${e.href})`]:y(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function nm({text:e,markdown:t}){let n=t?pp.value?.parse:void 0
;return G(`div`,{class:`text`,dir:`auto`,children:ct(()=>n?.(e)?.map(e=>tm(e))??G(em,{text:e}),[e,n])})}
var rm=e=>typeof e==`string`?e:e.children.map(rm).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,im=e=>pp.value?.parse(e)?.map(rm).join(``).trim()??e
;function am({model:e,onEdit:t,explain:n=gi,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return G(`div`,{class:`pending`,id:a,role:`group`,"aria-label":V(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return G(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[G(`div`,{class:`what`,...s?{tabIndex:0}:{},children:G(`p`,{class:`text`,dir:`auto`,children:G(em,{text:a.frame.content?df(o,a.frame.content):o})})}),s?G(om,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):G(`span`,{class:`at state`,children:[G(uu,{size:`small`}),V(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function om({entry:e,reason:t,model:n,onEdit:r}){return G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:t}),e.frame.text!==void 0&&G(q,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:V(`talk.takeBack`)}),G(q,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:V(`talk.throwAway`)})]})}
var sm={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function cm(e){return ti(e?.nick||V(`talk.someone`))}
var lm=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:V(e,{name:cm(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return V(`talk.retracted`);case`closed`:return V(sm[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?V(`talk.renamed`,{name:ti(e.nick)}):e.kind===`file`?V(`talk.file`,{name:cm(t.party(e.by)),file:ti(e.name)}):(e.kind,null);default:return e.type,null}}
;function um({model:e}){return G(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return G(`div`,{class:`message theirs last`,children:[G(ad,{name:r?.nick??``,highlighted:r?.role!==`customer`}),G(`div`,{class:`what`,children:[G(`span`,{class:`unseen`,children:V(`talk.typing`,{name:cm(r)})}),n?G(`span`,{class:`preview`,dir:`auto`,children:n}):G(`span`,{class:`dots`,"aria-hidden":`true`,children:[G(`i`,{}),G(`i`,{}),G(`i`,{})]})]})]},t)})})}
function dm({label:e,by:t,model:n}){return e?G(`p`,{class:`author`,children:e}):G(`span`,{class:`unseen`,children:[n.isMine(t)?V(`talk.you`):cm(n.parties.value.get(t??0)),`: `]})}
function fm({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=ff(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>G(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&G(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?G(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&hm(()=>n({picked:t}))(e)
},children:[c(e=>G(`label`,{class:`reply`,children:[G(`input`,{type:`checkbox`,name:`picked`,value:e.id}),G(pm,{item:e})]},e.id)),G(q,{type:`submit`,primary:!0,children:o||V(`write.send`)})]}):G(`div`,{class:`rich`,children:c(e=>G(`button`,{type:`button`,class:`reply`,onClick:hm(()=>n({picked:[e.id??``]})),children:[G(pm,{item:e}),G(du,{mirror:!0})]},e.id))}):G(x,{children:c(e=>G(mm,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var pm=({item:{title:e,text:t}})=>G(`span`,{class:`grow`,dir:`auto`,children:[G(`b`,{children:e}),t&&G(`span`,{class:`soft`,children:t})]})
;function mm({item:e,isPicked:t}){return G(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&G(su,{size:`small`}),e.title]})}
var hm=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function gm({content:e,pictures:t}){return G(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>G(`div`,{class:`slide`,children:[t&&G(nh,{url:i??(e.type===`media`?a:void 0)}),a?G(th,{url:a,title:n||eh(a)}):G(_m,{title:n,file:o}),r&&G(`span`,{class:`soft`,dir:`auto`,children:G(em,{text:r})})]},s))})}
var _m=({title:e,file:t})=>G(`span`,{class:`row`,"data-file":t,children:[G(td,{}),G(`b`,{dir:`auto`,children:e})]})
,eh=e=>{let t=sp(e)
;return t?new URL(t).host:e}
;function th({url:e,title:t}){return/^https:\/\//i.test(e)?G(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[G(pu,{size:`small`}),G(`span`,{class:`grow`,dir:`auto`,children:t}),G(du,{mirror:!0})]}):G(`span`,{dir:`auto`,children:t})}
function nh({url:e}){return!e||!/^https:\/\//i.test(e)?null:G(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var rh={email:`email`,phone:`tel`,date:`date`}
,ih={email:`email`,phone:`tel`}
,ah=({at:e=``,minutes:t})=>t?`${H(e)} – ${H(Date.parse(e)+t*6e4)}`:H(e)
,oh={quick_replies:fm,list:fm,time:function({content:e,given:t,pick:n}){return G(`div`,{class:`rich`,children:ff(e.items,({at:e=``})=>ia(e)).map(([e,r])=>G(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[G(`b`,{class:`section`,children:e}),r.map(e=>n?G(`button`,{type:`button`,class:`reply`,title:na(e.at??``),onClick:hm(()=>n({picked:[e.id??``]})),children:ah(e)},e.id):G(mm,{item:{title:ah(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return G(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>G(`li`,{class:`slide`,children:[r&&G(nh,{url:a}),G(`b`,{dir:`auto`,children:e}),i&&G(`span`,{class:`soft`,dir:`auto`,children:G(em,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?G(th,{url:i,title:r},r):n?G(`button`,{type:`button`,class:`reply`,onClick:hm(()=>n({picked:[e]})),children:r},e):G(mm,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?G(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&hm(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>G(id,{name:e,label:t,hint:n??(i?void 0:V(`form.optional`)),required:i,type:rh[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ih[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:V(`form.choose`)},e)),G(q,{type:`submit`,primary:!0,children:i||V(`write.send`)})]}):G(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>G(`div`,{children:[G(`dt`,{dir:`auto`,children:n}),G(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:gm,media:gm}
;function sh({content:e,given:t,pick:n,pictures:r=!1}){let i=oh[e.type]
;return i?G(i,{content:e,given:t,pick:n,pictures:r}):null}
function ch({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return G(sh,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:G(sh,{content:r,given:o,pick:s?void 0:e=>n(uf(r,e),{to:i,...e}),pictures:!0})}
var lh=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function uh({text:e}){let t=e=>G(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>G(`td`,{children:G(em,{text:e})},t))})
;return G(`div`,{class:`text`,dir:`auto`,children:e.split(lh).map((e,n)=>n%2==1&&/\S\t/.test(e)?G(`table`,{children:G(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):G(em,{text:e},n))})}
function dh({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,o=e.by===void 0||a!==void 0&&a!==`customer`
,s=e.type===`message`&&e.email
,c=i?i.text:r||(s?`…`:``)
;return G(x,{children:[s&&!o?G(uh,{text:c}):G(nm,{text:c,markdown:o}),i&&G(`p`,{class:`original`,children:n(i.until)})]})}
var fh=({at:e})=>G(`time`,{dateTime:e,title:na(e),children:H(e)})
;function ph({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return G(hh,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&G(ch,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
;return G(`div`,{class:`message ${s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?G(ad,{name:l?.nick??``,highlighted:!f,...f?{icon:ed}:{}}):G(`span`,{class:`face none`})),G(`div`,{class:`what`,children:[G(dm,{label:i,by:o.by,model:t}),G(dh,{event:o,model:t,original:a,shown:u?df(o.text,u):tf(o)}),!n&&d]}),n&&d,G(`span`,{class:`at`,children:[s&&G(mh,{seq:o.seq,model:t}),G(fh,{at:o.at})]})]})}
function mh({seq:e,model:t}){let n=t.read.value>=e
;return G(x,{children:[G(n?lu:su,{size:`small`}),G(`span`,{class:`mark`,children:V(n?`talk.read`:`talk.sent`)})]})}
function hh({event:e,to:t,...n}){return G(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[G(cu,{}),G(`div`,{class:`what`,children:[G(`b`,{children:t}),G(dh,{event:e,...n})]}),G(`span`,{class:`at`,children:G(fh,{at:e.at})})]})}
function gh({event:e,model:t}){let{url:n}=e
;return G(`p`,{class:`event`,"data-seq":e.seq,children:[V(`talk.shared`,{name:t.isMine(e.by)?V(`talk.you`):cm(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?G(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):G(`span`,{dir:`auto`,children:n})]})}
var _h=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function eg({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:s,bytes:c,mime:l,seq:u,by:d,at:f}=e
,p=t.isMine(d)
,m=R(!1)
,h=()=>t.files?.link(u,!0).then(({url:e})=>{m.value=!1,location.assign(`${e}?download=1`)
},()=>m.value=!0)
,g=_h.includes(l)&&!!t.files&&!m.value
;return G(`div`,{class:`message shared last ${r?`whisper`:p?`mine`:`theirs ${t.party(d)?.role??``}`}`,"data-seq":u,"data-id":e.id,children:[r&&G(cu,{}),!r&&!p&&G(ad,{name:t.party(d)?.nick??``,highlighted:!0}),G(`div`,{class:`what ${g&&!n?`picture`:`file`}`,children:[r?G(`b`,{children:r}):G(dm,{label:i,by:d,model:t}),n?G(`p`,{class:`soft`,children:V(`file.gone`,{file:ti(s)})}):g?G(tg,{seq:u,name:s,model:t,onError:()=>m.value=!0}):G(`button`,{type:`button`,class:`open`,onClick:h,disabled:!t.files,children:[G(td,{size:`large`}),G(`span`,{class:`cut`,dir:`auto`,children:s}),G(`span`,{class:`soft`,children:mi(c)}),t.files&&G(mu,{}),t.files&&G(`span`,{class:`unseen`,children:V(`file.save`)})]}),o,m.value&&!n&&G(`p`,{class:`trouble`,children:V(`file.trouble`)})]}),G(`span`,{class:`at`,children:[p&&!r&&!n&&G(mh,{seq:u,model:t}),G(`time`,{dateTime:f,title:na(f),children:H(f)}),!n&&t.files?.through===``&&(p||a)&&G(ng,{seq:u,name:s,model:t})]})]})}
function tg({seq:e,name:t,model:n,onError:r}){let i=R(``)
,a=R(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;ot(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return G(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":V(`file.open`,{file:ti(t)}),children:G(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function ng({seq:e,name:t,model:n}){let r=R(!1)
,i=()=>r.value=!1
;return G(x,{children:[G(q,{bare:!0,small:!0,iconLabel:V(`file.options`,{file:ti(t)}),icon:ou,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&G(q,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:V(`file.sure`)})]})}
var rg=F(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(rg.value).getDate()&&(rg.value=Date.now())
},3e4);
function ig({at:e}){return G(`p`,{class:`day`,children:ia(e,rg.value)})}
var ag=e=>`e${e.seq}`
;function og(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=sg(s,t,n,a)
;e&&(o&&ra(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),cg(i.at(-1),e),i.push(e),o=s)
}return i}
function sg(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:ag(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:ag(e),event:e};if(e.type===`notice`&&e.kind===`file`&&e.here)return{kind:`file`,key:ag(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:ag(e),event:e,text:i}}
function cg(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var lg=120
,ug=80
;function dg({model:e,events:t=e.events,Row:n=fg,fold:r=e=>e,describe:i=lm,whisper:a,author:o,original:s,customer:c,unread:l,pinned:u=0,id:d,children:f}){let p=j(null)
,m=j(!0)
,h=j(0)
,g=j(0)
,_=R(lg)
,v=ct(()=>I(()=>(e.parties.value,r(og(t.value,{model:e,describe:t=>i(t,e),unread:l})))),[e,t,i,l])
,y=ct(()=>I(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,b=v.value.slice(-_.value-u)
,x=b.length<v.value.length
,S=()=>{let{current:e}=p
;e&&m.current&&!u&&(e.scrollTop=e.scrollHeight)
}
,ee=()=>{let{current:e}=p
;e&&x&&(g.current=e.scrollHeight-e.scrollTop,_.value+=lg)
}
;return st(()=>{p.current&&g.current&&(p.current.scrollTop=p.current.scrollHeight-g.current),g.current=0
},[_.value]),st(()=>{y&&(m.current=!0)
},[y]),st(S),st(()=>void(pp.peek()?Promise.resolve():hp??=gp()),[]),ot(()=>{let{current:e}=p
;if(!e)return;let t=new ResizeObserver(S)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[u]),G(`section`,{class:`roll`,ref:p,onScroll:()=>{let{current:e}=p
;if(!e)return;let t=e.scrollTop<h.current
;h.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ug
;m.current=n||m.current&&!t,e.scrollTop<ug?ee():m.current&&_.value>lg&&(_.value=lg)
},tabIndex:0,role:`group`,"aria-label":V(`talk.messages`),children:G(`div`,{class:o?`flow authored`:`flow`,children:[x&&G(`button`,{type:`button`,class:`button bare earlier`,onClick:ee,children:V(`talk.earlier`)}),G(`div`,{class:`log`,id:d,role:`log`,"aria-label":V(`talk.messages`),"aria-relevant":`additions`,children:b.map(t=>G(n,{row:t,model:e,whisper:a,author:o,original:s,customer:c},t.key))}),f]})})}
function fg({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return G(ig,{at:e.at});case`new`:return G(`p`,{class:`fresh`,children:V(`talk.new`)});case`line`:return G(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return G(gh,{event:e.event,model:t});case`file`:return G(eg,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return G(ph,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var pg={"form.hello":`How can we help?`,"form.question":`Your question`,"form.name":`Your name`,"form.missing":`This field is required`,"form.email":`Enter a valid email address`,"form.start":`Start chat`,"form.address":`Your email address`,"form.leave":`Leave us a message`,"form.send":`Send message`,"form.closed":`We are currently closed`,"form.opens":`We open again on {day} at {time}`,"form.opensToday":`We open again today at {time}`,"line.connecting":`Connecting…`,"line.connected":`Connected`,"line.reconnecting":`Connection lost. Your messages will be sent when it is restored.`,"line.ended":`Ended`,"line.here":`online`,"wait.place":`You are number {count} in the queue`,"wait.estimate":`Estimated wait: about {count} min`,"wait.moment":`One moment, please`,"wait.more":`You keep your position if you close this page. You can add details while you wait.`,"wait.limit":`If you close this page, return within {time} to keep your position.`,"wait.details":`You can add details while you wait.`,"reply.soon":`We will reply as soon as we can`,"reply.today":`We will reply today from {time}`,"reply.tomorrow":`We will reply tomorrow from {time}`,"reply.day":`We will reply on {day} from {time}`,"reply.here":`You can close this page. Our reply will be here when you return.`,"reply.email":`You can close this page. If you are away, we will email our reply to {email}.`,"reply.ask":`Get our reply by email`,"reply.save":`Save`,"reply.within":`We aim to reply within {time}`,"reply.change":`Change email address`,"survey.rating":`Your rating`,"survey.comment":`Your comment`,"survey.skip":`Skip`,"survey.stars":`{count} of {all} stars`,"idle.left":{one:`Are you still there? This chat will close in {count} second unless you reply.`,other:`Are you still there? This chat will close in {count} seconds unless you reply.`},"idle.over":`This chat is closing.`,"menu.open":`Menu`,"menu.close":`Close`,"menu.save":`Download transcript`,"menu.sound":`Sound`,"menu.end":`End chat`,"menu.new":`Start a new chat`,"locked.signIn":`To continue your chat, sign in or go back to the page where you started it.`,"peek.open":`Open chat`,"copy.title":`Chat transcript, {day}`,"notify.button":`Notify me`,"notify.ask":`Get a notification when we reply while you are away.`,"notify.done":`Notifications are on.`,"notify.failed":`Notifications could not be turned on. Check your browser settings.`,"emails.button":`Unsubscribe`,"emails.ask":`Stop emails about new messages in this chat?`,"emails.done":`You will get no more emails about this chat.`,"emails.failed":`This link is no longer valid.`}
,J=ni({...mr,...pg},di)
,mg=512
,hg=F(!nu)
,gg=F(null)
,Y=F({})
,_g=F({})
,e_=F(``)
;function X(e,t={}){let n={holdfast:e,service:W.service,...t}
;eu&&window.parent.postMessage(n,`*`),tu?.postMessage(JSON.stringify(n))
}
function t_(e){window.addEventListener(`message`,({source:t,data:n})=>nu&&t===window.parent&&n&&e(n))
}
t_(e=>{e.holdfast===`shown`&&(hg.value=e.on),e.holdfast===`device`&&tu&&(gg.value={kind:e.kind,token:e.token}),e.holdfast===`page`&&(e_.value=String(e.page).slice(0,mg))
});
var n_=e=>Object.fromEntries(Object.entries(e??{}).flatMap(([e,t])=>t==null?[]:[[e,String(t)]]))
,r_=e=>Object.fromEntries(Object.entries(e).filter(e=>!!e[1]))
,i_=e=>Object.fromEntries(Object.entries(e).map(([e,t])=>[e.startsWith(`customer.`)?e:`customer.${e}`,t]))
,a_=()=>z.value.startsWith(`en`)&&_l[0]||z.value
;function o_(e,t){let{name:n,email:r,phone:i}=Y.value
,a={...r_({name:n,email:r,phone:i}),...e.contact}
,o={"customer.language":a_(),...r_({"customer.page":e_.value}),...i_(_g.value),...e.data}
;return{...r_({nick:e.nick||n,text:e.text}),...Object.keys(a).length&&!t?{contact:a}:{},...Object.keys(o).length&&!t?{data:o}:{},...t&&W.invited?{invitation:W.invited.invitation,invited:W.invited.session}:{}}}
var s_=`push.${W.service}`
,c_=F(null)
;async function l_(e){e?.vapid_key&&`PushManager`in window&&(c_.value=await B(()=>import(`./notify-subscription.js`),[],import.meta.url))
}
var u_=class{constructor(e,t){this.choice=F(null),this.hasFailed=F(!1),this.key=``,this.conversation=null,this.store=e,this.choice.value=e.get(s_),L(()=>{this.key=t.value?.vapid_key??``,t.value&&this.choice.peek()?.key!==this.key&&this.choose(null)
})
}
follow(e){this.conversation=e;
let t=this.choice.peek()
;t&&this.send(t,!0)
}
reset(){this.conversation=null,this.choice.value=this.store.get(s_),this.hasFailed.value=!1
}
async toggle(){let[e,t,{key:n}]=[this.choice.value,c_.value,this]
;if(this.hasFailed.value=!1,e)return this.choose(null),this.send(e,!1);try{let e=await(eu?t?.subscribeInWindow():t?.subscribe(n))
;e&&this.choose({device:U(),key:n,subscription:e}),this.conversation&&this.follow(this.conversation)
}catch{this.hasFailed.value=!0
}}
choose(e){this.choice.value=e,e?this.store.set(s_,e):this.store.remove(s_)
}
send({device:e,subscription:t},n){this.conversation?.registerDevice(n?{kind:`web`,...t}:null,e).catch(({status:e})=>{e===422&&(this.choose(null),this.hasFailed.value=!0)
})
}
}
;function d_(e){let t=new Map
;for(let n
 of e.events.value)n.type===`joined`&&[`agent`,`supervisor`].includes(n.party.role)&&t.set(n.party.party,!1),(n.type===`away`||n.type===`back`)&&t.has(n.party)&&t.set(n.party,n.type===`away`),n.type===`left`&&n.reason!==`closed`&&t.delete(n.party);
let n=[...t].at(-1)
;return n?{nick:e.party(n[0])?.nick??``,isAway:n[1]}:null}
var Z=new hc(`localStorage`,`holdfast.`)
,f_=e=>ol({urls:[mf.href],service:W.service,storage:Z.area,...e})
,Q=f_()
,p_=(e=W.service)=>Q.visits().get(e)??null
,m_=e=>/^field\.[^/]+$/.test(e)?W.service:/^(?:link|owner|question|draft|field|page|push)\.([^/]+)/.exec(e)?.[1]
;function h_(e){let t=Z.keys(``)
,n=[...new Set([...Q.visits().keys(),...t.flatMap(e=>m_(e)??[])])].filter(e)
;Q.reset(n);
for(let e
 of t)n.includes(m_(e)??``)&&Z.remove(e);
return n}
var g_=5e3
,__=100
,e1=class{constructor(e){this.key=`page.${W.service}`,this.store=e
}
created(e,t){this.store.set(this.key,{session:e,page:t,count:1,at:Date.now()})
}
report({session:e,access:t},n){this.stop();
let r=this.store.get(this.key)
,i=r?.session===e?r:{session:e,page:``,count:0,at:0}
;if(i.page===n||i.count>=__)return;let a=Math.min(i.at+g_-Date.now(),g_)
;this.timer=setTimeout(()=>{let e={...i,count:i.count+1,at:Date.now()}
;this.store.set(this.key,e);
let r={id:U(),set:{"customer.page":n}}
;Q.call(`POST /v1/sessions/{session}/data`,{...t,body:r}).then(()=>this.store.set(this.key,{...e,page:n}),()=>null)
},a)
}
stop(){clearTimeout(this.timer)
}
}
,t1=class{constructor(e,t){this.announced=new hc(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new hc(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
for(let e
 of[`storage`,`pageshow`])globalThis.addEventListener?.(e,()=>this.check());
this.check()
}
announce(e){this.announced.set(e,U()),this.handle(e)
}
check(){for(let e
 of this.announced.keys(``))this.announced.get(e)!==this.handled.get(e)&&this.handle(e)
}
handle(e){let t=this.announced.get(e)
;this.handled.set(e,t),this.handledByTab.set(e,t),this.clearTab(e)
}
}
,n1=`*`
,r1=5e3
,i1=`owner.${W.service}`
,a1=F(!1)
,$=F(``)
,o1=F(0)
,s1=window.name===`holdfast-loader`||!!tu
,c1=!!tu
,l1=!0
,u1=0
,d1=e=>e?gc(e):``
,f1=()=>d1(Y.peek().token)
,p1=e=>p_(e)?.subject||(Z.get(`owner.${e}`)?.hash??``)
,m1=(e,t=0)=>e<t&&t<=Date.now()
,h1=e=>/^holdfast\.(question|draft|field)\./.test(e)&&m_(e.slice(Z.prefix.length))===W.service
;function g1(){let e=p_()
;return(e?e.subject||!Z.get(i1)?.hasGuest:md(Z,h1))&&p1(W.service)!==f1()?p1(W.service):``}
function _1(){l1&&($.value=$.peek()||g1())
}
function e0(){let e=Z.get(i1)
;e&&!f1()&&Z.set(i1,{...e,hasGuest:!0})
}
var t0=W.invited??W.resume
,n0=t0&&g1()?`invited.${t0.session}`:W.service
,r0=({subject:e})=>!f1()||e===``||e===f1()
;function i0(){Y.value={},_g.value={}
}
var a0=new t1(`customer`,e=>{let t=t=>!!t&&[n1,t].includes(e)
;hd(e=>t(m_(e.slice(Z.prefix.length)))),t(W.service)&&(f1()&&f1()===p1(W.service)||i0(),o1.value+=1,$.peek()&&($.value=g1()))
})
;function o0(e,t){let[n,r]=[d1(e.token),p1(W.service)]
,i=n&&r&&n!==r
,a=Z.get(i1)?.at??0
;if(i&&m1(t,a))return u1=a,i0();if(n&&f1()&&n!==f1()&&i0(),Y.value={...Y.value,...e},!n)return;let o=i?h_(e=>p1(e)===r||e.startsWith(`invited.`)):[]
;Z.set(i1,{hash:n,at:m1(t,a)?a:t});
for(let e
 of o)a0.announce(e);
n===$.peek()&&($.value=``)
}
function s0(){s1||a1.peek()||(t0||_1(),a1.value=!0)
}
function c0(){h_(e=>e===W.service||e.startsWith(`invited.`));
let e=[Y.value,_g.value]
;a0.announce(W.service),[Y.value,_g.value]=e
}
var l0=F(Z.get(`sound`)??!0)
;L(()=>Z.set(`sound`,l0.value));
var u0=null
;function d0(){if(l0.value&&navigator.userActivation?.hasBeenActive!==!1)try{u0??=new AudioContext;
for(let[e,t]
of[[0,660],[.12,880]])f0(u0,u0.currentTime+e,t)
}catch{}}
function f0(e,t,n){let r=e.createOscillator()
,i=e.createGain()
;r.frequency.value=n,i.gain.setValueAtTime(1e-4,t),i.gain.exponentialRampToValueAtTime(.12,t+.02),i.gain.exponentialRampToValueAtTime(1e-4,t+.3),r.connect(i).connect(e.destination),r.start(t),r.stop(t+.32)
}
var p0=()=>hg.peek()&&!$.peek()&&document.visibilityState===`visible`&&(!!tu||document.hasFocus())
,m0=class{constructor(){this.count=F(0),this.preview=F(null)
}
add(e,t){this.count.value+=1,hg.value||(this.preview.value={name:e,text:t}),d0()
}
clear(){this.count.value=0,this.preview.value=null
}
}
,h0=4
,g0=24e4
,_0=class{constructor(e,t,n=``){this.uploads=F([]),this.limits=F(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e,t=`all`,n){let r=this.limits.value?.largest??1/0
,i=[...e].map(e=>({id:U(),file:e,audience:t,guard:n,sent:0,...e.size>r?{error:{code:`file_too_large`,status:413,limit:r}}:{}}))
;this.uploads.value=[...this.uploads.value,...i],this.run()
}
addFromResponse(e,t,n){this.uploads.value=[...this.uploads.value,{id:U(),file:new File([],t),audience:`all`,response:e,guard:n,sent:0}],this.run()
}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:U(),sent:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),mf).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+g0}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sent:e}))
,o=e=>{if(i++>=h0&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
;function ev(e){let{session:t,subscribe:n,getSnapshot:r}=e
,i=F(r())
,a=e=>I(()=>i.value[e])
;return n(()=>i.value=r()),{session:t,events:a(`events`),parties:a(`parties`),outbox:a(`outbox`),typists:a(`typists`),answers:a(`answers`),read:a(`read`),originals:F(new Map),files:new _0(t,{call:Q.call,token:()=>e.access.token,upload:({file:t},n,r)=>e.upload(t,n,r)}),send:(t,n)=>e.send(t,n),isMine:t=>t===e.party,party:(e=0)=>r().parties.get(e),withdraw:t=>(e.discard(t),t.frame.text??``),state:i,conversation:e}}
function tv(e,t){if(!e)return t?J(`reply.within`,{time:oa(t)}):J(`reply.soon`);let n=ra(Date.now(),e)
;return J(n<1?`reply.today`:n===1?`reply.tomorrow`:`reply.day`,{day:ia(e),time:H(e)})}
var nv=class{constructor(){this.left=F(null)
}
count(e){this.over();
let t=()=>{this.left.value=Q.clock.secondsUntil(e)
}
;t(),this.timer=setInterval(t,1e3)
}
over(){clearInterval(this.timer),this.left.value=null
}
}
,rv=[`customer`,`agent`,`supervisor`,`bot`]
;function iv(e,t){return e.type===`message`?rv.includes(t.party(e.by)?.role??``):e.type===`notice`?ef(e):e.type===`closed`}
var av=6e4
,ov=e=>!!e?.session&&!(Date.parse(e.expires_at??``)<Date.now())
;function sv({resume:e,invitation:t},n){return n instanceof ro?e?J(`refused.link`):t&&[401,403,404,410].includes(n.status)?J(`refused.invitation`):gi(n.details):gi({})}
var cv=new Map([[`survey.stars`,`stars`],[`survey.comment`,`comment`]])
,lv=class{constructor(e){this.view=F(`form`),this.model=F(null),this.conversation=I(()=>this.model.value?.conversation),this.state=I(()=>this.model.value?.state.value),this.request=F(``),this.line=I(()=>this.request.value||(this.state.value?.connection??``)),this.ended=I(()=>this.state.value?.ended??``),this.step=F(``),this.survey=I(()=>this.ended.value?cv.get(this.step.value):void 0),this.asks=I(()=>this.step.value!==``&&!this.survey.value),this.trouble=F(``),this.unread=new m0,this.idle=new nv,this.question=pd(Z,`question.${n0}`),this.text=pd(Z,`draft.${n0}`),this.partner=I(()=>this.model.value?d_(this.model.value):null),this.canReopen=I(()=>this.ended.value===`over`&&(this.keepsThread||!!(W.resume&&this.service.value?.continue))),this.pages=new e1(Z),this.email=``,this.name=W.service,this.service=e,this.push=new u_(Z,e);
let t=p_()
,n=ov(t)&&t?.session===W.resume?.session?null:W.resume
,r=W.invited??n
;r&&(this.name=`invited.${r.session}`),n&&!ov(p_(this.name))?this.enter({resume:n.token,invited:n.session}):this.enter();
let i=p_(this.name)?.session
;window.addEventListener(`storage`,()=>{let e=i
;(i=p_(this.name)?.session)!==e&&this.elsewhere()
});
let{token:a}=Y.peek()
;Y.subscribe(e=>{let t=$.peek()
;e.token&&e.token!==a&&queueMicrotask(()=>t?this.enterIdentified():this.elsewhere(!0)),a=e.token
}),I(()=>this.state.value?.step??``).subscribe(e=>this.step.value=e),L(()=>this.looked()),L(()=>{let[e,t]=[e_.value,this.conversation.value]
;e&&t&&!$.value&&this.line.value===`connected`?this.pages.report(t,e):this.pages.stop()
}),L(()=>{gg.value&&!$.value&&!this.ended.value&&this.conversation.value?.registerDevice(gg.value).catch(console.error)
}),L(()=>{this.ended.value&&this.idle.over(),this.findReply()
}),setInterval(()=>hg.value&&this.findReply(),av),document.addEventListener(`visibilitychange`,()=>{this.looked(),this.findReply()
}),window.addEventListener(`focus`,()=>this.looked())
}
get isInvited(){return this.name!==W.service}
get keepsThread(){return!this.isInvited&&!!this.service.value?.reopen}
begin(e){this.isInvited||e0(),this.enter(o_(e,this.isInvited))
}
say(e){let t=this.conversation.value
;!t||!this.canReopen.value||this.asks.value?t?.send(e):this.keepsThread?this.reopen(t,e):this.enter({text:e,invited:t.session,continues:t.access.token})
}
again(){let e=this.state.value?.outbox.flatMap(({frame:e})=>e.op===`send`&&e.text?[e.text]:[])??[]
,t=[this.question.value,...e,this.text.value].filter(e=>e.trim())
;this.leave(),this.text.value=``,this.question.value=t.join(`

`),this.elsewhere()
}
reset(){this.leave(),this.push.reset(),this.trouble.value=``,this.unread.clear(),this.elsewhere()
}
async reopen(e,t){if(this.text.value=t,this.request.value)return;this.request.value=`connecting`;
let n=e.getSnapshot().events.some(e=>e.type===`flow`&&e.step===`survey.comment`&&e.state!==`begun`)&&await Q.call(`POST /v1/sessions/{session}/messages`,{...e.access,body:{id:U(),text:t}}).catch(()=>null)
,r=n||this.conversation.value!==e?e:await e.reopen().catch(()=>null)
;if(this.conversation.value===e){if(this.request.value=``,!r)return this.again();n||this.open(r),this.text.value.startsWith(t)&&(this.text.value=this.text.value.slice(t.length).trimStart(),n||this.say(t))
}}
async enter(e){let t=p_(this.name)
,n=e??(t?.session?null:t)
;this.client?.stop();
let r=f_({name:this.name,identity:Y.peek().token&&!this.isInvited?()=>Y.peek().token:void 0,onRetry:()=>this.request.value&&=`reconnecting`})
;this.client=r,n&&(this.view.value=`starting`,this.trouble.value=``,this.request.value=`connecting`);
try{let i=await(e?r.start(e):r.resume({preferStored:!0,anyOwner:!0}))
;if(!i||this.client!==r)return;n?this.pages.created(i.session,n.data?.[`customer.page`]??``):t||(this.text.value||=this.question.value),(n||!t)&&(this.question.value=``),this.open(i);
let a=t&&!n&&Y.peek().token&&await r.resume()
;a&&a!==i&&this.client===r&&this.open(a)
}catch(e){if(this.client!==r||!n)return;n.resume&&(this.name=W.service),e instanceof ro&&(this.question.value||=n.text??``),this.trouble.value=sv(n,e),this.show(null)
}}
enterIdentified(){this.show(null),this.unread.clear(),this.enter()
}
open(e){e.onEvent(t=>this.happened(t,e)),this.email=p_(this.name)?.email??``,this.push.follow(e),this.show(e)
}
show(e){nn(()=>{this.idle.over(),this.model.value=e&&ev(e),this.request.value=``,this.view.value=e?`talk`:`form`
})
}
happened(e,t){let n=this.model.value
;if(n?.conversation!==t)return;e.type===`idle_alert`&&!this.ended.value&&this.idle.count(e.closes_at),iv(e,n)&&this.idle.over(),e.type===`message_deleted`&&(this.unread.preview.value=null);
let r=gd(e)
;r===null||n.isMine(e.by)||Q.clock.now()-Date.parse(e.at)>6e4||(p0()||this.unread.add(n.party(e.by)?.nick??``,r),this.looked())
}
async findReply(){if(this.ended.value!==`over`||document.hidden)return;let e=await this.conversation.value?.followUp().catch(()=>null)
;e&&this.open(e)
}
leave(){this.conversation.value?.forget(),this.client?.stop(),this.client=void 0,this.name=W.service,this.show(null)
}
elsewhere(e=!1){let t=p_(this.name)
;this.view.value===`form`&&(t?t.session&&r0(t):e)&&(t&&!this.isInvited&&!Y.peek().token&&_1(),this.enter())
}
looked(){hg.value&&p0()&&(this.unread.clear(),this.conversation.value?.markRead())
}
}
;function uv(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var dv=e=>e.replace(/[\u2066-\u2069]/g,``)
;function fv(e){let t=t=>e.isMine(t)?J(`talk.you`):e.party(t)?.nick||J(`talk.someone`)
;return e.events.value.flatMap(n=>{if(n.type===`message`)return[`${H(n.at)} ${t(n.by)}: ${n.text}`];if(n.type===`notice`&&n.kind===`url`)return[`${H(n.at)} ${t(n.by)}: ${n.url}`];let r=lm(n,e)
;return r?[`${H(n.at)} ${dv(r)}`]:[]})}
function pv(e,t){let n=e.events.value[0]?.at??new Date().toISOString()
,r=[t,na(n),``,...fv(e),``].join(`\r
`)
,i=document.createElement(`a`)
;i.href=URL.createObjectURL(new Blob([`﻿`,r],{type:`text/plain;charset=utf-8`})),i.download=`${J(`copy.title`,{day:dv(ia(n))})}.txt`,i.click(),setTimeout(()=>URL.revokeObjectURL(i.href),1e4)
}
var mv=()=>document.querySelector(`#chat .roll`)?.focus({preventScroll:!0})
;function hv({model:e}){let t=e.events.value.findLast(e=>e.type===`message`&&e.content?.type===`quick_replies`)
,n=e.outbox.value.some(({frame:e,state:t})=>e.answer&&t!==`refused`)
;if(!t?.content||n||e.answers.value.has(t.seq))return null;let{items:r}=t.content
,i=(n,r)=>{e.send(r,{answer:{to:t.seq,picked:[n]}}),mv()
}
;return G(`div`,{class:`stars`,role:`group`,"aria-label":J(`survey.rating`),children:r.map(({id:e=``,title:t=``},n)=>G(q,{bare:!0,icon:nd,iconLabel:J(`survey.stars`,{count:n+1,all:r.length}),onClick:()=>i(e,t)},e))})}
function gv({chat:e,model:t}){let n=()=>{e.step.value=``,mv()
}
;return G(`form`,{class:`comment`,onSubmit:e=>{e.preventDefault();
let r=String(new FormData(e.currentTarget).get(`comment`)).trim()
;r&&t.send(r),n()
},children:[G(id,{label:J(`survey.comment`),hint:J(`form.optional`),name:`comment`,lines:2,maxLength:1e3}),G(`div`,{class:`row`,children:[G(q,{type:`submit`,primary:!0,class:`grow`,children:J(`write.send`)}),G(q,{bare:!0,onClick:n,children:J(`survey.skip`)})]})]})}
var _v=e=>e?.open===!1&&!!(e.leave_message||e.async)
,ey=()=>Q.service(W.language||navigator.language).catch(()=>null)
,ty=[`name`,`email`,`phone`]
,ny={text:`text`,email:`email`,phone:`tel`,choice:`text`,long:`text`}
,ry={name:`name`,email:`email`,phone:`tel`}
;function iy(e){let t=e?.fields??[]
,n=e=>t.some(({name:t})=>t===e.name)?[]:[{...e,choices:[]}]
,r=n({name:`name`,label:J(`form.name`),kind:`text`,required:t.length===0})
,i=n({name:`email`,label:J(`form.address`),kind:`email`,required:!1})
;return[...r,..._v(e)&&e?.reply_by_email?i:[],...t]}
var ay=e=>/^\S+@\S+\.\S+$/.test(e)
;function oy(e,t){let n={}
;for(let{name:r,kind:i,required:a}
of e){let e=t[r]?.trim()??``
;a&&!e?n[r]=J(`form.missing`):i===`email`&&e&&!ay(e)&&(n[r]=J(`form.email`))
}return n}
function sy({chat:e,service:t,hidden:n}){let r=R({})
,i=iy(t)
,a=e.view.value===`starting`
;return G(`form`,{id:`welcome`,class:`form`,hidden:n,onSubmit:t=>{if(t.preventDefault(),a)return;let n=t.currentTarget
,o=new FormData(n)
,s=e=>String(o.get(e)??``)
,c=Object.fromEntries(i.map(({name:e})=>[e,s(`field.${e}`)]))
,l=s(`first`)
;e.question.value=l,r.value=oy(i,c);
let u=Object.keys(r.value)[0]
;if(u)return n.querySelector(`[name="field.${u}"]`)?.focus();let d=Object.entries(c).flatMap(([e,t])=>t.trim()?[[e,t.trim()]]:[])
,f=c.name?.trim()
;e.begin({...f?{nick:f}:{},text:l.trimEnd(),contact:Object.fromEntries(d.filter(([e])=>ty.includes(e))),data:Object.fromEntries(d.filter(([e])=>!ty.includes(e)).map(([e,t])=>[`customer.${e}`,t]))})
},noValidate:!0,children:[G(id,{label:J(`form.question`),id:`first`,name:`first`,lines:3,value:e.question.value,onInput:({currentTarget:t})=>{e.question.value=t.value
}}),i.map(e=>G(cy,{field:e,trouble:r.value[e.name]},e.name)),G(`p`,{id:`trouble`,class:e.trouble.value?`trouble`:`unseen`,role:`alert`,children:e.trouble.value||Object.values(r.value)[0]}),G(q,{type:`submit`,primary:!0,"aria-disabled":a,children:J(a?`line.connecting`:_v(t)?`form.send`:`form.start`)})]})}
function cy({field:e,trouble:t}){let{name:n,label:r,kind:i,required:a,choices:o}=e
,s=pd(Z,`field.${n0}/${n}`)
,c=Y.value[n]
;return G(id,{label:r,hint:a?``:J(`form.optional`),id:n===`name`?`nick`:`field-${n}`,name:`field.${n}`,type:ny[i],autocomplete:ry[n]??`off`,maxLength:n===`name`?128:1e3,"aria-required":a,error:t,value:s.value||c||``,...i===`long`?{lines:2}:{},...i===`choice`?{choices:o.map(e=>({value:e,label:e})),emptyLabel:J(`form.choose`)}:{},onInput:({currentTarget:e})=>{s.value=e.value
}})}
function ly({chat:e}){let t=e.conversation.value
,n=e.partner.value||e.ended.value?null:e.state.value?.status??null
,r=!!n&&rc(n)
,i=!e.partner.value&&!!e.state.value?.queue
;return G(`div`,{id:`queue`,class:`place`,hidden:!r&&!i,children:[G(`div`,{role:`status`,children:r?G(dy,{status:n,email:fy(e)}):i&&G(uy,{status:n})}),r&&t&&G(py,{status:n,conversation:t,known:fy(e)},t.session)]})}
function uy({status:e}){let{position:t,wait_s:n}=e?.queue??{}
;if(!t)return G(`b`,{children:J(`wait.moment`)});let r=e?.reply?.leave_after_s
,i=!r&&(e?.reply||e?.async)
;return G(x,{children:[G(`b`,{children:J(`wait.place`,{count:t})}),n!==void 0&&G(`p`,{children:J(`wait.estimate`,{count:Math.max(1,Math.round(n/60))})}),G(`p`,{class:`soft`,children:[r&&`${J(`wait.limit`,{time:oa(r)})} `,J(i?`wait.more`:`wait.details`)]})]})}
function dy({status:{reply:e={},queue:t},email:n}){let r=tv(e.opens_at,e.within_s)
;return e.needs_message?G(x,{children:[G(`b`,{children:J(`form.leave`)}),G(`p`,{children:r})]}):G(x,{children:[G(`b`,{children:r}),e.deferred===`slow`&&!e.opens_at&&t.position&&G(`p`,{children:J(`wait.place`,{count:t.position})}),G(`p`,{class:`soft`,children:e.by_email&&n?J(`reply.email`,{email:ti(n)}):J(`reply.here`)})]})}
function fy({model:e,email:t}){return(e.value?.events.value.map(e=>e.type===`created`?e.data?.[`customer.email`]:e.type===`data`?e.set?.[`customer.email`]:void 0))?.findLast(Boolean)??t}
function py({status:{reply:e={}},conversation:t,known:n}){let r=R(!1)
,i=R(``)
;return!e.asks_email&&!r.value?e.by_email&&n&&!e.needs_message?G(q,{bare:!0,class:`change`,onClick:()=>r.value=!0,children:J(`reply.change`)}):null:G(`form`,{class:`address`,onSubmit:a=>{a.preventDefault();
let o=String(new FormData(a.currentTarget).get(`email`)).trim()
,s=ay(o)&&!(e.asks_email&&o===n)
;i.value=s?``:J(`form.email`),s&&(t.setData({"customer.email":o}),r.value=!1,mv())
},noValidate:!0,children:[G(id,{label:J(`reply.ask`),name:`email`,type:`email`,dir:`ltr`,autocomplete:`email`,maxLength:254,defaultValue:n,error:i.value}),G(q,{type:`submit`,children:J(`reply.save`)})]})}
function my({chat:e,title:t}){let n=e.model.value
,r=e.ended.value!==``
,i=r&&!e.asks.value
,a=e.survey.value
,o=!i||e.canReopen.value&&a!==`comment`
;return G(`section`,{id:`chat`,hidden:!n,"aria-label":t,children:[n&&G(dg,{model:n,id:`log`,customer:i?`over`:(e,t)=>n.send(e,{answer:t}),children:[a===`stars`&&G(hv,{model:n}),G(um,{model:n}),G(am,{model:n,id:`pending`,onEdit:t=>e.text.value=gy(e.text.value,t)}),G(sf,{model:n}),e.ended.value===`token`&&G(`p`,{class:`event`,children:J(`refused.gone`)})]},n.session),G(ly,{chat:e}),G(hy,{chat:e}),n&&a===`comment`&&G(gv,{chat:e,model:n}),n&&o&&G(ud,{id:`text`,formId:`composer`,draft:e.text,focus:document.hasFocus(),before:!i&&G(nf,{model:n}),onSend:t=>e.say(t),onTyping:(t,n)=>e.conversation.value?.typing(t,n)}),G(`div`,{id:`after`,hidden:!r||e.canReopen.value||a===`comment`,children:[G(q,{primary:!a,id:`again`,icon:gu,onClick:()=>e.again(),children:J(`menu.new`)}),G(q,{icon:mu,onClick:()=>n&&pv(n,t),children:J(`menu.save`)})]})]})}
function hy({chat:e}){let t=e.idle.left.value
;return G(x,{children:[G(`p`,{id:`idle`,class:`notice`,role:`alert`,hidden:t===null,children:t?J(`idle.left`,{count:t}):J(`idle.over`)}),G(`p`,{class:`notice`,role:`status`,hidden:e.line.value!==`reconnecting`,children:J(`line.reconnecting`)}),e.push.hasFailed.value&&G(`p`,{id:`notify-failed`,class:`notice`,role:`alert`,children:J(`notify.failed`)})]})}
var gy=(e,t)=>e.trim()?`${t}
${e}`:t
;function _y({chat:e,title:t,logo:n}){let r=e.partner.value
,i=e.line.value
;return G(`header`,{children:[r?G(ad,{name:r.nick??``,highlighted:!0}):n&&G(`img`,{class:`logo`,src:n,alt:``}),G(`div`,{class:`grow`,children:[G(`h1`,{id:`title`,class:`cut`,dir:`auto`,children:r?.nick||t}),G(`p`,{id:`line`,class:`cut`,role:`status`,"data-state":i,children:i===`connected`&&r&&!r.isAway?`${t}, ${J(`line.here`)}`:i&&i!==`reconnecting`?J(`line.${i}`):``})]}),e.model.value&&G(e2,{chat:e,title:t}),nu&&G(q,{bare:!0,iconLabel:J(`menu.close`),icon:au,onClick:()=>X(`close`)})]})}
function e2({chat:e,title:t}){let n=R(!1)
,r=j(null)
,i=e.model.value
,a=!!e.push.choice.value
;ot(()=>{let e=e=>{r.current?.contains(e.target)||(n.value=!1)
}
;return document.addEventListener(`pointerdown`,e),document.addEventListener(`focusin`,e),()=>{document.removeEventListener(`pointerdown`,e),document.removeEventListener(`focusin`,e)
}},[]);
let o=e=>()=>{n.value=!1,e()
}
;return G(`div`,{class:`menu`,ref:r,onKeyDown:e=>{e.key===`Escape`&&n.value&&(e.stopPropagation(),n.value=!1,r.current?.querySelector(`button`)?.focus())
},children:[G(q,{bare:!0,iconLabel:J(`menu.open`),icon:ou,"aria-expanded":n.value,onClick:()=>{n.value=!n.value
}}),G(`div`,{class:`items`,hidden:!n.value,children:[G(q,{bare:!0,icon:mu,onClick:o(()=>i&&pv(i,t)),children:J(`menu.save`)}),G(q,{bare:!0,icon:rd,"aria-pressed":l0.value,onClick:()=>{l0.value=!l0.value
},children:[J(`menu.sound`),l0.value?G(su,{}):null]}),c_.value&&!e.ended.value&&G(q,{bare:!0,id:`notify`,icon:gu,"aria-pressed":a,onClick:()=>e.push.toggle(),children:[J(`notify.button`),a?G(su,{}):null]}),e.ended.value?G(q,{bare:!0,icon:gu,onClick:o(()=>e.again()),children:J(`menu.new`)}):G(q,{bare:!0,id:`end`,icon:hu,onClick:o(()=>e.conversation.value?.close()),children:J(`menu.end`)})]})]})}
function t2({chat:e,service:{value:t}}){let n=W.title||uv(W.service,t?.title)
,r=e.view.value!==`talk`
,i=e.unread.count.value
;document.title=i?`(${i}) ${n}`:n;
let a=hg.value||$.value?null:e.unread.preview.value
;return ot(()=>X(`unread`,{count:i}),[i]),ot(()=>{document.documentElement.classList.toggle(`peeks`,!!a),X(`peek`,{on:!!a})
},[!!a]),$.value?G(r2,{chat:e}):a?G(i2,{...a,onClose:()=>e.unread.preview.value=null}):G(`main`,{class:r?`chat greets`:`chat`,onKeyDown:e=>{e.key===`Escape`&&X(`close`)
},children:[G(_y,{chat:e,title:n,logo:t?.appearance?.logo}),r&&G(a2,{service:t}),G(sy,{chat:e,service:t,hidden:!r}),G(my,{chat:e,title:n})]})}
var n2=F(!nu)
;setTimeout(()=>n2.value=!0,3e3);
function r2({chat:e}){let t=e&&n2.value
;return G(`main`,{class:`chat prompt`,children:[G(`p`,{role:`status`,children:J(t?e.ended.value===`token`?`refused.gone`:`locked.signIn`:`line.connecting`)}),t&&G(q,{onClick:c0,children:J(`menu.new`)}),nu&&G(q,{onClick:()=>X(`close`),children:J(`menu.close`)})]})}
function i2({name:e,text:t,onClose:n}){return G(`div`,{class:`peek`,children:[G(ad,{name:e,highlighted:!0}),G(`button`,{type:`button`,class:`said`,"aria-label":J(`peek.open`),onClick:()=>X(`open`),children:[G(`b`,{dir:`auto`,children:e}),G(`span`,{dir:`auto`,children:im(t)})]}),G(q,{bare:!0,iconLabel:J(`menu.close`),icon:hu,onClick:n})]})}
function a2({service:e}){var t
;let n=e?.open===!1
,r=_v(e)
;return G(`div`,{class:`hello`,children:[G(`h2`,{dir:`auto`,children:r?J(`form.leave`):n?(t=e.opens_at)?ra(Date.now(),t)===0?J(`form.opensToday`,{time:H(t)}):J(`form.opens`,{day:ia(t),time:H(t)}):J(`form.closed`):e?.appearance?.headline||J(`form.hello`)}),r&&G(`p`,{children:tv(e?.opens_at)}),e?.greeting&&!n&&G(`p`,{dir:`auto`,children:e.greeting}),G(`svg`,{class:`wave`,viewBox:`0 0 400 26`,preserveAspectRatio:`none`,"aria-hidden":`true`,children:G(`path`,{d:`M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z`})})]})}
function o2(e){let t=this.length-1
;for(;t>=0&&!e(this[t],t,this);)--t;
return t}
function s2(e){return this[this.findLastIndex(e)]}
for(let[e,t]
of Object.entries({findLast:s2,findLastIndex:o2}))e in Array.prototype||Object.defineProperty(Array.prototype,e,{value:t,writable:!0,configurable:!0});
var c2=F(null)
,l2=document.documentElement
;l2.classList.toggle(`framed`,nu),[`light`,`dark`].includes(W.theme)&&l2.classList.add(W.theme);
function u2(){let e=W.theme?W.theme===`dark`:d2.matches
,t=W.accent||c2.value?.appearance?.accent||``
;l2.style.cssText=``;
for(let[n,r]
of Object.entries(ha(t,e)??{}))l2.style.setProperty(n,r)
}
var d2=matchMedia(`(prefers-color-scheme: dark)`)
;d2.addEventListener(`change`,u2),L(u2);
var f2=document.getElementById(`page`)
,p2=async function(e,t){let n=ii([hr.peek()??``,...e],t)
;_r=n;
try{await Promise.all(ei.map(e=>e(n)))
}catch{await Promise.all(ei.map(e=>e(`en`)))
}z.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=z.value,document.documentElement.dir=gr.includes(n)?`rtl`:`ltr`
}(_l,fi)
,m2=e=>{c2.value=e,e?.track_page&&X(`track`),l_(e)
}
,h2=W.service===`_preview`?function(e){addEventListener(`message`,({source:t,data:n})=>eu&&t===parent&&n?.holdfast===`preview`&&e(n.service)),addEventListener(`submit`,e=>{e.preventDefault(),e.stopPropagation()
},!0)
}(m2):ey().then(m2)
;l2.classList.add(`early`),Promise.race([Promise.all([p2,h2]),new Promise(e=>setTimeout(e,500))]).then(()=>l2.classList.remove(`early`)),window.addEventListener(`hashchange`,()=>location.reload());
var g2=()=>{(document.hasFocus()&&document.activeElement===document.body&&matchMedia(`(pointer: fine)`).matches?[...document.querySelectorAll(`#text, #first`)]:[]).find(e=>e.offsetParent)?.focus()
}
;window.addEventListener(`focus`,g2);
function _2(e){let[t,n]=[new lv(c2),o1.peek()]
;o1.subscribe(r=>{r>n&&t.reset(),O(G(t2,{chat:t,service:c2},r),e),g2()
}),c2.subscribe(e=>e&&!e.resume_by_identity&&(setTimeout(()=>{(l1=c1||!!f1())||($.value=``)
},nu?r1:0),void 0)),L(()=>X(`talking`,{on:!!t.model.value&&!t.ended.value}))
}
f2&&(W.notify||W.unsubscribe)?O(G(function({service:{value:e}}){let t=R(`ask`)
,{unsubscribe:n}=W
,r=n?`emails`:`notify`
,i=W.title||uv(W.service,e?.title)
,a=async()=>{if(!n)return c_.value?.subscribeForOpener(e?.vapid_key??``);let{session:t,token:r}=n
;await uo(()=>Q.call(`POST /v1/sessions/{session}/unsubscribe`,{path:{session:t},query:{token:r}}))
}
;return document.title=i,G(`main`,{class:`chat prompt`,children:[G(`h1`,{dir:`auto`,children:i}),G(`p`,{role:`status`,children:J(`${r}.${t.value}`)}),G(q,{primary:!0,hidden:t.value===`done`,disabled:!n&&!c_.value,onClick:()=>a().then(()=>t.value=`done`,()=>t.value=`failed`),children:J(`${r}.button`)})]})},{service:c2}),f2):f2&&a1.subscribe(e=>e?_2(f2):O(G(r2,{}),f2)),async function(){nu&&ul();
let e=Q.owner()
;t_(async t=>{await e,a0.check();
let n=`at`in t&&t.at||Date.now()
,r=!m1(n,u1)&&!m1(n,Z.get(`resetAt`)??0)
;t.holdfast===`shown`&&([s1,c1]=[!1,c1||!!t.identifies]),t.holdfast===`reset`&&function(e){i0(),e!==Z.get(`resetAt`)&&(h_(()=>!0),Z.set(`resetAt`,e),a0.announce(n1)),X(`reset`)
}(n),t.holdfast===`identify`&&r&&o0(n_(t.known),n),t.holdfast===`set`&&r&&(_g.value={..._g.value,...n_(t.data)}),t.holdfast===`reset`&&X(`customer`,{hash:``}),t.holdfast===`identify`&&t.known?.token&&X(`customer`,{hash:d1(`${t.known.token}`)}),s0()
}),X(`ready`),await e,s0()
}();
