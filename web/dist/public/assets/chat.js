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
;r.length;)if(e.__k&&e.__k(),r.length>p&&r.sort(o),t=r.shift(),p=r.length,t&&8&t.__g&&(l=t.__P)&&(c=(n=t.__v).__e,u=[],f=[],(s=_({constructor:d},n)).__v=n.__v+1,e.vnode&&e.vnode(s),D(l,s,n,t.__n,l.namespaceURI,32&n.__u?[c]:null,u,c||C(n),32&n.__u,f),s.__v=n.__v,s.__.__k[s.__i]=s,ce(u,s,f),n.__=n.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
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
;for(h(t)||(t=[t]),c=E(n,t,x,c,y=t.length),d=0;d<y;d++)(g=n.__k[d])!=null&&(m=~g.__i&&x[g.__i]||f,g.__i=d,b=D(e,g,m,i,a,o,s,c,l,u),_=g.__e,(m.ref!=g.ref||8&m.__u)&&(m.ref&&O(m.ref,null,g,m),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==m.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=te(g,c,e,!m.__v),m.__&&(m.__=m.__e=null),g.__u&=-21);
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
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=C(s)),ue(s,s));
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
function D(t,n,r,i,a,o,s,c,l,u){var f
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
,D
,ce
,O
,k
,A=n.type
;if(n.constructor!==d)return null;128&r.__u&&(l=32&r.__u,f=r.__c.__z)&&(n.__u|=l,m=o=[],f.nodeType==8?c=oe(f,o):o.push(f),c=o[0]||c),(f=e.__b)&&f(n);
e:if(typeof A==`function`){h=s.length;
try{if(T=n.props,E=(f=A.prototype)&&f.render,te=(f=A.contextType)&&i[f.__c],ne=f?te?te.props.value:f.__:i,(g=r.__c)?(n.__c=g,2&g.__g&&(g.__g|=1)):(E?n.__c=g=new A(T,ne):(n.__c=g=new S(T,ne),g.constructor=A,g.render=de),te&&te.sub(g),g.state||(g.state={}),g.__n=i,g.__g|=8,g.__h=[],g.__k=[]),E&&(g.__s||(g.__s=g.state),A.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=_({},g.__s)),_(g.__s,A.getDerivedStateFromProps(T,g.__s)))),y=g.props,b=g.state,g.__v=n,r.__c){if(T!==y&&E&&!A.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(T,ne),n.__v==r.__v&&!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&!1===g.shouldComponentUpdate(T,g.__s,ne)){n.__v!=r.__v&&(g.props=T,g.state=g.__s,g.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),p.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&s.push(g),c=C(r);
break e}g.componentWillUpdate&&g.componentWillUpdate(T,g.__s,ne),E&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(y,b,w)
})
}else E&&!A.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),E&&g.componentDidMount&&g.__h.push(g.componentDidMount);
g.context=ne,g.props=T,g.__P=t,g.__g&=-5,re=e.__r,ie=E?1:25;
do g.__g&=-9,re&&re(n),f=g.render(g.props,g.state=g.__s,g.context);
while(8&g.__g&&--ie);E&&(p.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(i=_({},i,g.getChildContext())),E&&r.__c&&g.getSnapshotBeforeUpdate&&(w=g.getSnapshotBeforeUpdate(y,b)),ae=f&&f.type===x&&f.key==null?f.props.children:f,T.__P&&(f=c,a=(t=T.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&ue(e,e)
}),r.__k=null),c=r.__k&&C(r,0)),c=ee(t,ae,n,r,i,a,o,s,c,l,u),T.__P&&(n.__e=null,c=f),n.__u&=-161,m&&m.some(v),g.__h.length&&s.push(g),1&g.__g&&(g.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(O=o.indexOf(c||void 0))||(O=o.length);(k=o[O-1])&&k.nodeType==8;)O--;
for(;O<o.length;O++)if(k=o[O]){if(o[O]=null,D){if(k==ce)break}else{if(k.nodeType!=8)break;k.data.startsWith(`$s`)&&(ce=oe(D=k))
}}}if(!D){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
D=c
}(f=oe(D=n.__c.__z||(n.__c.__z=D)))?(n.__e=D,c=f):n.__e=c,c&&=c.nextSibling
}else o&&o.some(v)
}else n.__e=r.__e;
n.__k||=r.__k||[],n.__k.some(function(e){e&&(e.__=n)
}),t&&t.then||se(n),(f=r.__c)&&f.__v!=n&&((n.__c=f).__v=n),e.__e(t,n,r)
}}else c=n.__e=le(r.__e,n,r,i,a,o,s,l,u,t);
return(f=e.diffed)&&f(n),c}
function oe(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function se(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(se))
}
function ce(t,n,r){for(var i=0
;i<r.length;)O(r[i++],r[i++],r[i++]);
e.__c&&e.__c(n,t),t.some(function(n){try{t=n.__h,n.__h=[],t.some(function(e){e.call(n)
})
}catch(t){e.__e(t,n.__v)
}})
}
function le(t,n,r,i,a,o,s,c,l,u){var d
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
function O(t,n,r,i){try{typeof t==`function`?n?n.__x=t(n)||1:(i&&=i.__c||i.__e)&&(n=i.__x)&&(i.__x=null,typeof n==`function`?n():t(null)):t.current=n
}catch(t){e.__e(t,r)
}}
function ue(t,n,r){var i
,a
,o
,s
;if(e.unmount&&e.unmount(t),!(i=t.ref)||i.current&&i.current!=t.__e||O(i,null,n,t),i=t.__c){if(i.componentWillUnmount)try{i.componentWillUnmount()
}catch(t){e.__e(t,n)
}i.__P=i.__n=null
}if(i=t.__k)for(s=0;s<i.length;s++)i[s]&&ue(i[s],n,typeof t.type!=`function`||r&&!t.props.__P);
r||((i=t.__c)&&(i=i.__z)&&(a=oe(i,o=[]))&&(i==t.__e&&o.some(v),v(a),v(i)),v(t.__e)),t.__e=t.__c=t.__=null
}
function de(e,t,n){return this.constructor(e,n)}
function k(t,n){var r
,i
,a
,o
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=b(x,{children:[t]}),a=[],o=[],D(n,n.__k,i||f,f,n.namespaceURI,i?null:n.firstChild?g.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),ce(a,n.__k,o),n.__k.props.children=null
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
var A
,fe
,pe
,me=Object.is
,he=0
,ge=[]
,_e=[]
,j=e
,et=j.__r
,tt=j.diffed
,nt=j.__c
,rt=j.unmount
;function it(e){var t=A++
;j.__h&&j.__h(fe,t,he||e),he=0;
var n=fe.__H||(fe.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function at(e,t){var n=it(3)
;!j.__s&&gt(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,fe.__H.__h.push(n))
}
function ot(e,t){var n=it(4)
;!j.__s&&gt(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,fe.__h.push(n))
}
function st(e){return he=5,M(function(){return{current:e}},[])}
function M(e,t){var n=it(7)
;return gt(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function ct(){for(var e=it(11)
,t=fe.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}
function lt(e){for(var t
,n=[]
,r=function(){try{mt(t)
}catch(r){e?j.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=_e.shift();)r();
_e=n
}
function ut(){var e
;do for(lt(1);e=ge.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(mt),t.__h.some(ht),t.__h=[]
}catch(n){t.__h=[],j.__e(n,e.__v)
}}while(_e.length)}
j.__k=lt,j.__r=function(e){et&&et(e);
var t=e.__c
,n=t.__H
;n&&(fe==t?t.__h=[]:(n.__h.some(mt),n.__h.some(ht)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),fe=t,A=0
},j.diffed=function(e){tt&&tt(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&pt(ge.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),fe=null
},j.__c=function(e,t){t.some(function(e){try{e.__h.some(mt),e.__h=e.__h.filter(function(e){return!e.__||ht(e)})
}catch(t){e.__h=[function(){throw t}]
}}),nt&&nt(e,t)
},j.unmount=function(e){rt&&rt(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,pt(_e.push(r))
}else mt(r)
}catch(e){t=e
}}),r.__H=void 0,t&&j.__e(t,r.__v))
};
var dt=typeof requestAnimationFrame==`function`
;function ft(e){var t=function(){clearTimeout(n),dt&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=dt&&requestAnimationFrame(t)
}
function pt(e){e!=1&&pe==j.requestAnimationFrame||((pe=j.requestAnimationFrame)||ft)(ut)
}
function mt(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function ht(e){e.__c=e.__()
}
function gt(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!me(t,e[n])})}
var _t=Symbol.for(`preact-signals`)
;function en(){if(on>1)on--;
else{var e
,t=!1
;for((function(){var e=un
;for(un=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();an!==void 0;){var n=an
;for(an=void 0,sn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&pn(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(sn=0,on--,t)throw e}}
function tn(e){if(on>0)return e();ln=++cn,on++;
try{return e()}finally{en()
}}
var nn
,N=void 0
;function rn(e){var t=N
,n=nn
;nn=N=void 0;
try{return e()}finally{N=t,nn=n
}}
var an=void 0
,on=0
,sn=0
,cn=0
,ln=0
,un=void 0
,dn=0
;function fn(e){if(N!==void 0){var t=e.n
;if(t===void 0||t.t!==N)return t={i:0,S:e,p:N.s,n:void 0,t:N,e:void 0,x:void 0,r:t},N.s!==void 0&&(N.s.n=t),N.s=t,e.n=t,32&N.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=N.s,t.n=void 0,N.s.n=t,N.s=t),t}}
function P(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
P.prototype.brand=_t,P.prototype.h=function(){return!0},P.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?rn(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},P.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&rn(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},P.prototype.subscribe=function(e){var t=this
;return L(function(){var n=t.value
;rn(function(){return e(n)})
},{name:`sub`})},P.prototype.valueOf=function(){return this.value},P.prototype.toString=function(){return this.value+``},P.prototype.toJSON=function(){return this.value},P.prototype.peek=function(){var e=this
;return rn(function(){return e.value})},Object.defineProperty(P.prototype,"value",{get:function(){var e=fn(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(sn>100)throw Error(`Cycle detected`);{let e=this
;on!==0&&sn===0&&e.l!==ln&&(e.l=ln,un={S:e,v:e.v,i:e.i,o:un})
}this.v=e,this.i++,dn++,on++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{en()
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
gn.prototype=new P,gn.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===dn))return!0;if(this.g=dn,this.f|=1,this.i>0&&!pn(this))return this.f&=-2,!0;var e=N
;try{mn(this),N=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return N=e,hn(this),this.f&=-2,!0},gn.prototype.S=function(e){if(this.t===void 0){this.f|=36;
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
;if(e.j=void 0,typeof t==`function`){on++;
var n=N
;N=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,er(e),t}finally{N=n,en()
}}}
function er(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,_n(e)
}
function tr(e){if(N!==this)throw Error(`Out-of-order effect`);hn(this),N=e,this.f&=-2;
try{8&this.f&&er(this)
}finally{en()
}}
function nr(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,nn&&nn.push(this)
}
nr.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},nr.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,_n(this),mn(this),on++;
var e=N
;return N=this,tr.bind(this,e)},nr.prototype.N=function(){2&this.f||(this.f|=2,this.u=an,an=this)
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
var a=M(function(){for(var e=t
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
}),sr(`__k`,function(e){return rn(e)}),sr(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),S.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function R(e,t){return M(function(){return F(e,t)},[])}
var dr=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function fr(){tn(function(){for(var e
;e=or.shift();)rr.call(e)
})
}
function pr(){or.push(this)===1&&(e.requestAnimationFrame||dr)(fr)
}
var mr={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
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
function ga(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var _a=e=>20+Math.random()*Math.min(4e3,100*2**e)
,eo=e=>new Promise(t=>setTimeout(t,e))
;function to(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var no=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,ro=e=>e===0||e===429||e>=500
,U=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return ro(this.status)}
}
,io=6e5
;function ao(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var oo=class{constructor(e){this.clock=new no,this.turn=0,this.uid=()=>ga(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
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
}catch{throw new U(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=lo(p)
;if(f.ok)return v;throw new U(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:io}
,a={id:this.uid(),...t().query}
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
;;n+=1)try{return await e()}catch(e){if(!(e instanceof U)||!e.retryable)throw e;t(e),await eo(Math.max(e.retryAfterMs,_a(n)))
}}
var fo=[1e3,2e3,2e3]
;function po(e,t=()=>{}){let n=0
;return()=>{let r
;return new Promise((i,a)=>{let o=()=>{let e=fo[n]
;e&&(r=setTimeout(s,e*(1+Math.random()/4)))
}
,s=()=>{n+=1,t(),e().then(i,e=>{e instanceof U&&e.retryable||a(e)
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
start(){this.stopListening=to([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===is&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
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
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),_a(this.attempt)+this.idleDelay()))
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
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??ga)()}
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
;if(!a||a.state===`sent`)return this.changed();ro(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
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
;function ds(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}
var fs={send:`POST /v1/sessions/{session}/messages`,notice:`POST /v1/sessions/{session}/notices`,typing:`POST /v1/sessions/{session}/typing`,data:`POST /v1/sessions/{session}/data`,leave:`POST /v1/sessions/{session}/leave`,close:`POST /v1/sessions/{session}/close`}
,ps={waitSeconds:5,timeoutMs:8e3}
,ms=class{constructor(e){this.polling=!1,this.pollLoop=0,this.stopped=!1,this.wasBackground=!1;
let{thread:t,onState:n,onEnd:r}=e
;this.options=e,this.socket=new as({path:()=>(this.wasBackground=this.isBackground,`v1/sessions/${e.session}/ws?from=${t.from}${this.wasBackground?`&background=true`:``}`),token:e.token,network:e.network,onFrame:e=>this.receive(e),onConnect:()=>{this.polling=!1,t.resume(),n(`connected`),t.connected()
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
receive(e){e.typing?this.options.onTyping(e.typing):ds(this.options.thread,e)
}
async onLost(e){if(this.polling)return eo(3e4).then(()=>!0);if(this.options.onState(`reconnecting`),e<3||e%3!=0)return!0;try{await this.fetch(0)
}catch(e){return!this.stopIfFatal(e)}return this.stopped||this.poll(),!0}
stopIfFatal(e){return!(e instanceof U)||![401,403,404,410].includes(e.status)?!1:(this.stop(),this.options.onEnd(e.status===410?`over`:`token`),!0)}
async fetch(e){let{session:t,thread:n,token:r,network:i}=this.options
,a={from:n.seq,wait:e,limit:500,background:this.isBackground||void 0}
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
}catch(r){if(this.stopIfFatal(r)||n!==this.pollLoop)return;e+=1,t(`reconnecting`),await eo(_a(e))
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
}catch(e){if(!s||t||!(e instanceof U))return;let{status:n,code:i,message:a,retryAfterMs:o}=e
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
,sc=class{constructor(e){this.mine=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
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
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&_s(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),hs(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.mine.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.mine.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=ac?this.flush():this.flushTimer=setTimeout(()=>this.flush(),ac-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,cc=(e,t)=>e.by!==t&&(hs(e)||e.type===`notice`&&e.kind===`url`)
;function lc(e,t,n,r){let i=t.find(e=>e.type===`closed`)
,a=[]
;for(let o
 of t){let t=o.type===`left`&&o.party===n&&o.reason===`own`
,s=(r.get(o.by??0)?.role??`flow`)===`flow`
,c=i&&s&&o.at>=i.at
;t||o.by===n&&(hs(o)||o===i)?a=[]:o.seq>e&&cc(o,n)&&!c&&a.push(o)
}return a}
var uc=36e5
,dc=24*uc
,fc=300
,pc=2e3
,mc=6e4
;function hc(e,t){return e.add(t),()=>void e.delete(t)}
var gc=class{constructor(e,t){this.listeners=new Set,this.eventListeners=new Set,this.line=`connecting`,this.ended=``,this.step=``,this.questionSeq=0,this.eventCount=-1,this.isStopped=!1,this.settledSeq=0,this.lateRead=0,this.deviceRequests=Promise.resolve(),this.getSnapshot=()=>this.state,this.subscribe=e=>hc(this.listeners,e),this.publish=()=>{let{transcript:e,ended:t,step:n}=this
,{status:r,isQueued:i}=this.queue
,a=this.eventCount===e.eventList.length?this.state.events:gs(e.eventList)
,o=a.find(e=>e.seq===this.questionSeq)
;this.eventCount=e.eventList.length,this.state={events:a,parties:e.partyMap,outbox:e.thread.outbox.map(e=>({...e})),typists:e.typingMap,answers:e.answerMap,read:e.readUpTo,unread:this.findUnread(a),queue:i?{...r?.queue}:null,status:r,question:o?.type===`message`&&(n||!t)?o:null,step:n,connection:t||this.isStopped?`ended`:this.line,ended:t,storageFailed:this.client.store.hasFailed},_c(this.listeners,void 0)
};
let{session:n,party:r}=t
,{network:i,store:a}=e
;this.session=n,this.party=r,this.client=e,this.visit=t,this.queue=new ic(()=>e.call(`GET /v1/sessions/{session}`,this.access),this.publish),this.transcript=new sc({session:n,store:a,uid:i.uid,isMe:e=>e.party===r,transmit:e=>this.connection.transmit(e),reconnect:()=>this.connection.reconnect(),probe:()=>this.connection.probe(),onEvent:e=>this.apply(e),onChange:this.publish}),this.connection=new ms({session:n,network:i,token:()=>t.token,thread:this.transcript.thread,onTyping:e=>this.transcript.setTyping(e),onState:e=>{this.line=e,e===`connected`&&this.settle(),this.publish()
},onEnd:e=>{this.step=``,this.ended||=e,e===`over`&&this.transcript.thread.end(),this.stop(),e===`over`&&this.pollReceipts(pc)
}}),a.onFailure=this.publish,this.connection.start(),this.renewal=setInterval(()=>this.renew(),uc),this.renew()
}
onEvent(e){return hc(this.eventListeners,e)}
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
markRead(){let{thread:e,eventList:t}=this.transcript
,n=t.filter(e=>cc(e,this.party)).pop()?.seq??0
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
stop(){this.isStopped=!0,clearInterval(this.renewal),clearTimeout(this.receiptTimer),this.receiptTimer=void 0,this.connection.stop(),this.queue.over(),this.publish()
}
clear(){this.ended=`reset`,this.visit.token=this.step=``,this.transcript.dispose(),this.transcript.thread.outbox=[],this.transcript.clear()
}
apply(e){this.transcript.eventList.length===1&&(this.ended=this.step=``,this.settledSeq=0),this.settle(),e.type===`flow`&&(this.step=e.state===`begun`?e.step:``),(e.type===`closed`||e.type===`left`&&e.party===this.party)&&(this.ended=`over`),e.type===`message`&&e.content&&!/link|media/.test(e.content.type)&&(this.questionSeq=e.seq),e.type===`message`&&e.by===this.party&&(this.questionSeq=0),this.ended||this.isStopped?this.queue.over():this.queue.follow(e),e.type===`joined`&&this.publish(),_c(this.eventListeners,e)
}
settle(){clearTimeout(this.settleTimer),this.settleTimer=setTimeout(()=>{let{seq:e,shown:t}=this.transcript.thread
;this.settledSeq=e,t<=e&&this.sendReceipt(t),this.recount()
},fc)
}
sendReceipt(e){let{transcript:t,party:n}=this
;if(this.ended||t.sendReceipt(e),this.ended!==`over`)return;let[r]=lc(Math.max(this.lateRead,t.storedRead),gs(t.eventList),n,t.partyMap)
;if(!r||r.seq>e)return;this.lateRead=e;
let i={...this.access,body:{id:`read-${e}`,kind:`read`,seq:e},keepalive:!0}
;this.client.call(`POST /v1/sessions/{session}/notices`,i).catch(()=>this.lateRead=0)
}
pollReceipts(e){this.receiptTimer=setTimeout(async()=>{this.state.unread.length&&(globalThis.document?.hidden||await this.connection.fetch(0).catch(()=>{}),this.receiptTimer&&this.pollReceipts(Math.min(1.2*e,mc)))
},e),Object(this.receiptTimer).unref?.()
}
findUnread(e){let{markedRead:t,thread:n,partyMap:r}=this.transcript
,i=lc(Math.max(t,n.shown),e,this.party,r).filter(({seq:e})=>e<=this.settledSeq)
,a=this.state?.unread
;return a?.length===i.length&&i.every((e,t)=>e===a[t])?a:i}
async renew(){let{issued:e=0,expires_at:t}=this.visit
;if(Date.now()<Math.min(e+dc,Date.parse(t)-dc))return;let n=await this.client.call(`POST /v1/sessions/{session}/token`,this.access).catch(()=>null)
;n&&this.visit.token&&this.client.update(this.visit,{...n,issued:Date.now()})
}
}
;function _c(e,t){for(let n
 of e)queueMicrotask(()=>e.has(n)&&n(t))
}
function el(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}}
var tl=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,nl=class{constructor(e,t){this.area=el(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||tl(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{tl(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&tl(r,e,n.getItem(e))).catch(this.fail))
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
;function rl(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var il=e=>!!e?.session
;function al(e,t,n){let{key:r,contact:i,data:a,invitation:o,resume:s,continues:c,invited:l=``}=t
;if(s)return e(`POST /v1/sessions/{session}/resume`,{path:{session:l},body:{token:s}});let[u,d,f]=[t.nick,t.text,t.identity].map(e=>e||void 0)
,p={"Idempotency-Key":r}
;return c&&d?e(`POST /v1/sessions/{session}/continue`,{path:{session:l},token:c,header:p,body:{text:d}}):o?e(`POST /v1/sessions/{session}/join`,{path:{session:l},header:p,body:{invitation:o,nick:u}}):e(`POST /v1/sessions`,{header:p,body:{service:n,nick:u,text:d,contact:i,data:a,identity:f}})}
var ol=3e3
,sl=`unknown`
,cl=new WeakMap
,ll=new Set
;function ul(e){let{urls:t,service:n,name:r=n,storage:i,crypto:a=globalThis.crypto,...o}=e
,s=(e,t,n)=>{if(!t)throw TypeError(`Holdfast: ${e} must be ${n}`)}
;s(`urls`,t?.[0]&&t.every?.(e=>/^https?:\/\/[^?#\s]+$/.test(e)),`a list of HTTP URLs`),s(`service`,n?.trim?.(),`a name`),s(`name`,r?.trim?.(),`a name`),s(`storage`,!i||!!i.setItem&&(`key`in i||i.getAllKeys),`like localStorage or AsyncStorage`),s(`crypto`,a?.getRandomValues,`an object with getRandomValues`);
let c={fetch:globalThis.fetch,WebSocket:globalThis.WebSocket,identity:s,onRetry:s,isBackground:s}
;for(let e
 of Object.keys({...c,...o}))s(e,e in c,`a known option`),s(e,typeof(o[e]??c[e])==`function`,`a function`);
return new fl(e)}
var dl=e=>e?rl(e):``
,fl=class{constructor(e){this.turn=0,this.options=e,this.network=new oo(e),this.call=this.network.call,this.clock=this.network.clock;
let{storage:t}=e
,n=t&&cl.get(t)
;n?.hasFailed||n?.reload(),this.store=n??new nl(t??`localStorage`,`holdfast.`),t&&this.store.settled&&cl.set(t,this.store),this.name=e.name??e.service,this.key=`visit.${this.name}`
}
visits(){return new Map(this.store.keys(`visit.`).map(e=>[e.slice(6),this.store.get(e)]))}
async owner(){await this.store.settled;
let e=this.stored
;if(!e||(e.subject??sl)!==sl)return e?.subject??``;let t=dl(e.identity)
;if(e.session){let n={token:e.token,path:{session:e.session}}
;t=(await uo(()=>this.call(`GET /v1/sessions/{session}`,n)).catch(()=>null))?.identity_hash??sl
}return this.stored?.key===e.key&&this.store.set(this.key,{...this.stored,subject:t}),t}
service(e){return uo(()=>this.call(`GET /v1/services/{service}`,{path:{service:this.options.service},query:{language:e}}))}
async start(e={}){let t=await this.identify()
;if(this.creation)throw Error(`Holdfast: start is in progress`);this.forget();
let n={...e,key:this.network.uid(),identity:t,subject:dl(t)}
;return this.store.set(this.key,n),this.create(n)}
async resume({preferStored:e=!1,anyOwner:t=!1}={}){let n=await this.identify()
,{service:r}=this.options
,[i,a]=[this.stored,dl(n)]
;if(this.unregister(),i&&i.subject!==``&&!n&&!t)return this.stop(),null;if(i&&!il(i))return this.create(i);if(n&&(!i||Date.parse(i.expires_at)<Date.now())){let e=await this.retry(async e=>(e&&(n=await this.refresh(a)??n),this.call(`POST /v1/sessions/current`,{body:{service:r,identity:n??``}})))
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
 of ll)e();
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
let[r,i]=[new gc(this,n),this.watch()]
,a=()=>{if(i())return r.recount();this.forget(n),r.clear()
}
,o=to([`storage`,`pageshow`],a)
;return ll.add(a),this.stopListening=()=>ll.delete(a)&&o(),this.current=r,r}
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
;return n&&r&&r.subject!==``&&r.subject!==dl(n)&&await this.reset([...this.visits()].flatMap(([e,t])=>t?.subject===r.subject?e:[])),n}
async findSuccessor({session:e,token:t,party:n},r){let i=ol
,a=await this.call(`GET /v1/sessions/{session}`,{token:t,path:{session:e},timeoutMs:i}).then(({state:e,parties:t})=>e===`online`&&t.some(e=>e.party===n),e=>e.retryable)
,o={service:this.options.service,identity:r}
;return a?null:this.call(`POST /v1/sessions/current`,{body:o,timeoutMs:i})}
async refresh(e){try{let t=e&&await this.options.identity?.()
;return t&&dl(t)===e?t:void 0}catch{throw new U(0)}}
create(e){let{key:t,subject:n,contact:r,invitation:i,text:a}=e
,{turn:o}=this
;return this.creation??=this.retry(async()=>(await this.store.settled,al(this.call,{...e,identity:await this.refresh(n)??e.identity},this.options.service))).then(e=>{this.creation=void 0;
let o=this.open({key:t,subject:n,email:r?.email},e)
;return i&&a&&o.send(a),o},t=>{throw o===this.turn&&this.forget(e),t}),this.creation}
unregister(){for(let e
 of this.store.keys(`unregister.`)){let t=()=>this.store.remove(e)
,n={...this.store.get(e),keepalive:!0}
;uo(()=>this.network.request(`DELETE /v1/sessions/{session}/push/{device}`,n)).then(t,t)
}}
}
,pl=new nl(`localStorage`,`holdfast.`)
,ml=()=>pl.set(`hasWidget`,!0)
;function hl(e){pl.get(`hasWidget`)||pl.remove(e)
}
var gl=new URLSearchParams(location.search)
,_l=function(){let e=new URLSearchParams(location.hash.slice(1))
,t=e.get(`session`)??``
,n=[`invitation`,`resume`,`unsubscribe`,`rate`].find(t=>e.has(t))
,r=n?`link.invited.${t}/${n}`:history.state?.link
;if(!r)return e;if(window.addEventListener(`pageshow`,({persisted:e})=>{e&&hl(r),e&&!pl.get(r)&&(document.body.replaceChildren(),location.reload())
}),n)return pl.set(r,`${e}`),history.replaceState({link:r},``,`${location.pathname}${location.search}#${new URLSearchParams({session:t})}`),e;let[i]=performance.getEntriesByType(`navigation`)
;return i?.type!==`reload`&&hl(r),new URLSearchParams(pl.get(r)??``)}()
,eu=_l.get(`invitation`)
,tu=_l.get(`session`)
;function nu(e,t=_l.get(`session`)){let n=_l.get(e)
;return t&&n?{session:t,token:n}:null}
var W={service:gl.get(`service`)?.trim()||`support`,title:gl.get(`title`)??``,language:gl.get(`language`)??``,accent:gl.get(`accent`)??``,theme:gl.get(`theme`)??``,invited:eu&&tu?{invitation:eu,session:tu}:null,resume:nu(`resume`),previous:nu(`previous`,_l.get(`reopens`)),unsubscribe:nu(`unsubscribe`),rate:nu(`rate`),score:Number(_l.get(`score`)),notify:_l.has(`notify`)}
,ru=[W.language.replace(`_`,`-`),...navigator.languages].filter(Boolean)
,iu=window.parent!==window
,au=iu?void 0:window.HoldfastHost
,ou=iu||!!au
,su=Symbol.for(`pv`)
,cu=0
;function G(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:su,__v:--cu,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var K=e=>({size:t,mirror:n,class:r})=>G(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,lu=K(()=>G(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,uu=K(()=>G(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,du=K(()=>G(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,fu=K(()=>G(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,pu=K(()=>G(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,mu=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,hu=K(()=>G(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,gu=K(()=>G(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,_u=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,ed=K(()=>G(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,td=K(()=>G(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,nd=K(()=>G(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,rd=K(()=>G(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,id=K(()=>G(x,{children:[G(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),G(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,ad=K(()=>G(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,od=K(()=>G(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,sd=K(()=>G(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
;function q({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return G(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&G(r,{}),a]})}
function cd({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=ct()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return G(`div`,{class:`labelled`,children:[G(`label`,{class:`label`,for:u,children:[e,` `,t&&G(`span`,{class:`soft`,children:t})]}),i?G(`select`,{...f,...c,children:[a!==void 0&&G(`option`,{value:``,children:a}),i.map(e=>G(`option`,{value:e.value,children:e.label},e.value))]}):r?G(`textarea`,{rows:r,dir:`auto`,...f,...c}):G(`input`,{dir:`auto`,...f,...c}),n&&G(`p`,{class:`trouble`,id:d,children:n})]})}
function ld({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return G(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?G(n,{}):i})}
var ud=1e3
,dd=5e3
,fd=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),dd),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+ud-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,pd=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function md(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=st(null)
,l=st(r)
;l.current=r;
let u=M(()=>new fd((e,t)=>l.current?.(e,t)),[])
,d=t.value
;ot(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),pd||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d,!e.box]),at(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let r=(c.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),u.stop(),n(r),c.current?.focus())
}
,p=e=>{i?.(e)||e.key!==`Enter`||e.shiftKey||e.isComposing||e.keyCode===229||(e.preventDefault(),f())
}
;return G(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,e.box?.(p,e=>u.typed(e))??G(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??V(`write.label`),placeholder:e.hint??V(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:p}),o??G(q,{type:`submit`,primary:!0,iconLabel:V(`write.send`),icon:rd,class:`send`})]})}
var hd=new Map
,gd=new nl(`sessionStorage`,`holdfast.tab.`)
;function _d(e,t){let n=e.prefix+t
,r=hd.get(n)
;if(r)return r;let i=F(gd.get(n)??e.get(t)??``)
;return L(()=>{gd.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),hd.set(n,i),i}
var ef=(e,t)=>e.keys(``).some(n=>t(e.prefix+n))||gd.keys(``).some(e=>t(e)&&gd.get(e))
;function tf(e){for(let[t,n]
of hd)e(t)&&(n.value=``);
for(let t
 of gd.keys(``).filter(e))gd.remove(t)
}
function nf(e){return e.type===`message`?of(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var rf={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,af=({kind:e})=>rf[e]??!0
;function of({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var sf=({at:e,sent_at:t})=>t&&t<e?t:e
;function cf({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=st(null)
,a=!e||!!r?.limits.value?.allowed
,o=st(n)
;return o.current=n,at(()=>void r?.loadLimits(),[r]),at(()=>{let e=i.current?.closest(`section, dialog`)
;return e?uf(e,o):void 0},[r,a]),a?G(x,{children:[G(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(lf(e)),e.value=``
}}),G(q,{bare:!0,small:t,class:`attach`,iconLabel:V(`file.send`),icon:gu,onClick:()=>i.current?.click()})]}):null}
var lf=e=>[...e?.files??[]]
;function uf(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=lf(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=lf(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}
function df({files:e,onRemove:t}){return G(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>G(`span`,{class:`chip`,children:[G(`bdi`,{class:`cut`,children:e.name}),mi(e.size),G(q,{bare:!0,small:!0,icon:td,iconLabel:V(`file.cancel`,{file:ti(e.name)}),onClick:()=>t(n)})]},n))})}
var ff=[410,413,415,422]
;function pf({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?G(`div`,{class:`pending files`,role:`group`,"aria-label":V(`file.pending`),children:n.uploads.value.map(n=>G(mf,{upload:n,model:e,explain:t},n.id))}):null}
function mf({upload:{id:e,file:t,sent:n,audience:r,error:i},model:a,explain:o=gi}){let s=ti(t.name)
,c=()=>a.files?.cancel(e)
;return G(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[G(`div`,{class:`what file`,children:[G(ad,{size:`large`}),G(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&G(q,{bare:!0,small:!0,class:`drop`,iconLabel:V(`file.cancel`,{file:s}),icon:td,onClick:c}),!i&&G(`progress`,{max:t.size||1,value:n,"aria-label":V(`file.progress`,{file:s})})]}),i?G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:o(i)}),!ff.includes(i.status??0)&&G(q,{onClick:()=>a.files?.retry(e),children:V(`file.again`)}),G(q,{bare:!0,onClick:c,children:V(`talk.throwAway`)})]}):G(`span`,{class:`at`,children:t.size>0&&V(`file.sent`,{sent:mi(n),all:mi(t.size)})})]})}
function hf({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function gf(e,{picked:t=[],values:n={}}){let r=hf(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
function _f(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function ep(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
var tp=import.meta.url
,np=new URL(`..`,tp)
,rp=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,ip=String.raw`\p{sc=Latin}\d`
,ap=`[${ip}-]{1,63}`
,op=String.raw`[${ip}][${ip}._%+'-]{0,63}@(?:${ap}\.){1,8}\p{sc=Latin}{2,24}`
,sp=RegExp(`(${rp})|${op}`,`giu`)
,cp=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,lp=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${cp}`,`iu`)
,up=200
,dp={")":`(`,"]":`[`,"}":`{`}
;function fp(e){let t=lp.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):dp[r]&&i.pop()?.bracket!==dp[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function pp(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var mp=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,hp=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,gp=e=>new URL(pp(e)??`about:blank`).hostname.replace(/^www\./,``)
;function _p(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(op,`gu`))?.some(e=>e!==o))return!0;let s=gp(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&em(a).some(e=>typeof e!=`string`&&gp(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(mp)??[]).some(e=>!hp.test(e)&&!`.${s}`.endsWith(`.${gp(`https://${e}`)}`))}
function em(e){let t=[]
,n=0
;sp.lastIndex=0;
for(let r=0
;r<up;r+=1){let r=sp.exec(e)
;if(!r)break;let i=r[1]?fp(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:pp(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,sp.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var tm=F(null)
,nm=8
,rm
;async function im(){for(let e=0
;e<nm&&!tm.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,np).href
;try{tm.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}rm=void 0
}
function am({href:e,dir:t,children:n}){return G(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function om({text:e}){return G(x,{children:M(()=>em(e),[e]).map((e,t)=>typeof e==`string`?e:G(am,{href:e.href,dir:`ltr`,children:e.text},t))})}
function sm(e,t=!1){if(typeof e==`string`)return t?e:G(om,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?pp(e.href??``):null
;if(n===`hr`)return G(`hr`,{});if(a&&_p(lm(e),a)){let t=G(am,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[lm(e),` (`,t,`)`]}let o=r.map(e=>sm(e,t||a!==null))
;return a?G(am,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===lm(e)?o:[o,` (${e.href})`]:y(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function cm({text:e,markdown:t}){let n=t?tm.value?.parse:void 0
;return G(`div`,{class:`text`,dir:`auto`,children:M(()=>n?.(e)?.map(e=>sm(e))??G(om,{text:e}),[e,n])})}
var lm=e=>typeof e==`string`?e:e.children.map(lm).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,um=e=>tm.value?.parse(e)?.map(lm).join(``).trim()??e
;function dm({model:e,onEdit:t,explain:n=gi,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return G(`div`,{class:`pending`,id:a,role:`group`,"aria-label":V(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return G(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[G(`div`,{class:`what`,...s?{tabIndex:0}:{},children:G(`p`,{class:`text`,dir:`auto`,children:G(om,{text:a.frame.content?_f(o,a.frame.content):o})})}),s?G(fm,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):G(`span`,{class:`at state`,children:[G(mu,{size:`small`}),V(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function fm({entry:e,reason:t,model:n,onEdit:r}){return G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:t}),e.frame.text!==void 0&&G(q,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:V(`talk.takeBack`)}),G(q,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:V(`talk.throwAway`)})]})}
var pm={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function mm(e){return ti(e?.nick||V(`talk.someone`))}
var hm=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:V(e,{name:mm(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return V(`talk.retracted`);case`closed`:return V(pm[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?V(`talk.renamed`,{name:ti(e.nick)}):e.kind===`file`?V(`talk.file`,{name:mm(t.party(e.by)),file:ti(e.name)}):(e.kind,null);default:return e.type,null}}
;function gm({model:e}){return G(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return G(`div`,{class:`message theirs last ${r?.role??``}`,children:[G(ld,{name:r?.nick??``,highlighted:r?.role!==`customer`}),G(`div`,{class:`what`,children:[G(`div`,{class:n?`author`:`unseen`,children:V(`talk.typing`,{name:mm(r)})}),n?G(`span`,{class:`preview`,dir:`auto`,children:n}):G(`span`,{class:`dots`,"aria-hidden":`true`,children:[G(`i`,{}),G(`i`,{}),G(`i`,{})]})]})]},t)})})}
function _m({label:e,by:t,model:n}){return e?G(`p`,{class:`author`,children:e}):G(`span`,{class:`unseen`,children:[n.isMine(t)?V(`talk.you`):mm(n.parties.value.get(t??0)),`: `]})}
function eh({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=ep(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>G(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&G(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?G(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&rh(()=>n({picked:t}))(e)
},children:[c(e=>G(`label`,{class:`reply`,children:[G(`input`,{type:`checkbox`,name:`picked`,value:e.id}),G(th,{item:e})]},e.id)),G(q,{type:`submit`,primary:!0,children:o||V(`write.send`)})]}):G(`div`,{class:`rich`,children:c(e=>G(`button`,{type:`button`,class:`reply`,onClick:rh(()=>n({picked:[e.id??``]})),children:[G(th,{item:e}),G(hu,{mirror:!0})]},e.id))}):G(x,{children:c(e=>G(nh,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var th=({item:{title:e,text:t}})=>G(`span`,{class:`grow`,dir:`auto`,children:[G(`b`,{children:e}),t&&G(`span`,{class:`soft`,children:t})]})
;function nh({item:e,isPicked:t}){return G(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&G(du,{size:`small`}),e.title]})}
var rh=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ih({content:e,pictures:t}){return G(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>G(`div`,{class:`slide`,children:[t&&G(ch,{url:i??(e.type===`media`?a:void 0)}),a?G(sh,{url:a,title:n||oh(a)}):G(ah,{title:n,file:o}),r&&G(`span`,{class:`soft`,dir:`auto`,children:G(om,{text:r})})]},s))})}
var ah=({title:e,file:t})=>G(`span`,{class:`row`,"data-file":t,children:[G(ad,{}),G(`b`,{dir:`auto`,children:e})]})
,oh=e=>{let t=pp(e)
;return t?new URL(t).host:e}
;function sh({url:e,title:t}){return/^https:\/\//i.test(e)?G(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[G(_u,{size:`small`}),G(`span`,{class:`grow`,dir:`auto`,children:t}),G(hu,{mirror:!0})]}):G(`span`,{dir:`auto`,children:t})}
function ch({url:e}){return!e||!/^https:\/\//i.test(e)?null:G(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var lh={email:`email`,phone:`tel`,date:`date`}
,uh={email:`email`,phone:`tel`}
,dh=({at:e=``,minutes:t})=>t?`${H(e)} – ${H(Date.parse(e)+t*6e4)}`:H(e)
,fh={quick_replies:eh,list:eh,time:function({content:e,given:t,pick:n}){return G(`div`,{class:`rich`,children:ep(e.items,({at:e=``})=>ia(e)).map(([e,r])=>G(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[G(`b`,{class:`section`,children:e}),r.map(e=>n?G(`button`,{type:`button`,class:`reply`,title:na(e.at??``),onClick:rh(()=>n({picked:[e.id??``]})),children:dh(e)},e.id):G(nh,{item:{title:dh(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return G(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>G(`li`,{class:`slide`,children:[r&&G(ch,{url:a}),G(`b`,{dir:`auto`,children:e}),i&&G(`span`,{class:`soft`,dir:`auto`,children:G(om,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?G(sh,{url:i,title:r},r):n?G(`button`,{type:`button`,class:`reply`,onClick:rh(()=>n({picked:[e]})),children:r},e):G(nh,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?G(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&rh(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>G(cd,{name:e,label:t,hint:n??(i?void 0:V(`form.optional`)),required:i,type:lh[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:uh[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:V(`form.choose`)},e)),G(q,{type:`submit`,primary:!0,children:i||V(`write.send`)})]}):G(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>G(`div`,{children:[G(`dt`,{dir:`auto`,children:n}),G(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ih,media:ih}
;function ph({content:e,given:t,pick:n,pictures:r=!1}){let i=fh[e.type]
;return i?G(i,{content:e,given:t,pick:n,pictures:r}):null}
function mh({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return G(ph,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:G(ph,{content:r,given:o,pick:s?void 0:e=>n(gf(r,e),{to:i,...e}),pictures:!0})}
var hh=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function gh(e){let t=e.split(`

`)
,n=[]
;for(;hh.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var _h=`↩ `
,eg=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function tg({text:e}){let t=e=>G(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>G(`td`,{children:G(om,{text:e})},t))})
;return G(`div`,{class:`text`,dir:`auto`,children:e.split(eg).map((e,n)=>n%2==1&&/\S\t/.test(e)?G(`table`,{children:G(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):G(om,{text:e},n))})}
function ng({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=a?a.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?gh(l):[l,``]
;return G(x,{children:[c&&!s?G(tg,{text:l}):G(cm,{text:d,markdown:s}),((i=f)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(_h)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>G(`div`,{class:`forwarded`,children:[G(cm,{text:e,markdown:!1}),t.text&&G(cm,{...t})]},n)),a&&G(`p`,{class:`original`,children:n(a.until)})]})}
var rg=({at:e})=>G(`time`,{dateTime:e,title:na(e),children:H(e)})
;function ig({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return G(og,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&G(mh,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
;return G(`div`,{class:`message ${s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?G(ld,{name:l?.nick??``,highlighted:!f,...f?{icon:id}:{}}):G(`span`,{class:`face none`})),G(`div`,{class:`what`,children:[G(_m,{label:i,by:o.by,model:t}),G(ng,{event:o,model:t,original:a,shown:u?_f(o.text,u):of(o)}),!n&&d]}),n&&d,G(`span`,{class:`at`,children:[s&&G(ag,{seq:o.seq,model:t}),G(rg,{at:sf(o)})]})]})}
function ag({seq:e,model:t}){let n=t.read.value>=e
;return G(x,{children:[G(n?pu:du,{size:`small`}),G(`span`,{class:`mark`,children:V(n?`talk.read`:`talk.sent`)})]})}
function og({event:e,to:t,...n}){return G(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[G(fu,{}),G(`div`,{class:`what`,children:[G(`b`,{children:t}),G(ng,{event:e,...n})]}),G(`span`,{class:`at`,children:G(rg,{at:sf(e)})})]})}
function sg({event:e,model:t}){let{url:n}=e
;return G(`p`,{class:`event`,"data-seq":e.seq,children:[V(`talk.shared`,{name:t.isMine(e.by)?V(`talk.you`):mm(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?G(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):G(`span`,{dir:`auto`,children:n})]})}
var cg=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function lg({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:s,bytes:c,mime:l,seq:u,by:d,at:f}=e
,p=t.isMine(d)
,m=R(!1)
,h=()=>t.files?.link(u,!0).then(({url:e})=>{m.value=!1,location.assign(`${e}?download=1`)
},()=>m.value=!0)
,g=cg.includes(l)&&!!t.files&&!m.value
;return G(`div`,{class:`message shared last ${r?`whisper`:p?`mine`:`theirs ${t.party(d)?.role??``}`}`,"data-seq":u,"data-id":e.id,children:[r&&G(fu,{}),!r&&!p&&G(ld,{name:t.party(d)?.nick??``,highlighted:!0}),G(`div`,{class:`what ${g&&!n?`picture`:`file`}`,children:[r?G(`b`,{children:r}):G(_m,{label:i,by:d,model:t}),n?G(`p`,{class:`soft`,children:V(`file.gone`,{file:ti(s)})}):g?G(ug,{seq:u,name:s,model:t,onError:()=>m.value=!0}):G(`button`,{type:`button`,class:`open`,onClick:h,disabled:!t.files,children:[G(ad,{size:`large`}),G(`span`,{class:`cut`,dir:`auto`,children:s}),G(`span`,{class:`soft`,children:mi(c)}),t.files&&G(ed,{}),t.files&&G(`span`,{class:`unseen`,children:V(`file.save`)})]}),o,m.value&&!n&&G(`p`,{class:`trouble`,children:V(`file.trouble`)})]}),G(`span`,{class:`at`,children:[p&&!r&&!n&&G(ag,{seq:u,model:t}),G(`time`,{dateTime:f,title:na(f),children:H(f)}),!n&&t.files?.through===``&&(p||a)&&G(dg,{seq:u,name:s,model:t})]})]})}
function ug({seq:e,name:t,model:n,onError:r}){let i=R(``)
,a=R(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;at(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return G(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":V(`file.open`,{file:ti(t)}),children:G(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function dg({seq:e,name:t,model:n}){let r=R(!1)
,i=()=>r.value=!1
;return G(x,{children:[G(q,{bare:!0,small:!0,iconLabel:V(`file.options`,{file:ti(t)}),icon:uu,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&G(q,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:V(`file.sure`)})]})}
var fg=F(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(fg.value).getDate()&&(fg.value=Date.now())
},3e4);
function pg({at:e}){return G(`p`,{class:`day`,children:ia(e,fg.value)})}
var mg=e=>`e${e.seq}`
;function hg(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=gg(s,t,n,a)
;e&&(o&&ra(sf(o),sf(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:sf(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),_g(i.at(-1),e),i.push(e),o=s)
}return i}
function gg(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:mg(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:mg(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:mg(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:mg(e),event:e,text:i}}
function _g(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var e_=120
,t_=80
;function n_({model:e,events:t=e.events,Row:n=r_,fold:r=e=>e,limit:i,describe:a=hm,whisper:o,author:s,original:c,customer:l,unread:u,pinned:d=0,id:f,before:p,children:m}){let h=st(null)
,g=st(!0)
,_=st(0)
,v=st(0)
,y=R(e_)
,b=M(()=>I(()=>(e.parties.value,r(hg(t.value,{model:e,describe:t=>a(t,e),unread:u})))),[e,t,a,u])
,x=M(()=>I(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=b.value.slice(-y.value-d)
,C=S.length<b.value.length
,w=()=>{let{current:e}=h
;e&&g.current&&!d&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,T=()=>{let{current:e}=h
;e&&C&&(v.current=e.scrollHeight-e.scrollTop,y.value+=e_)
}
;return ot(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),ot(()=>{x&&(g.current=!0)
},[x]),ot(w),ot(()=>void(tm.peek()?Promise.resolve():rm??=im()),[]),at(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),G(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<t_
;g.current=n||g.current&&!t,e.scrollTop<t_?T():g.current&&y.value>e_&&(y.value=e_)
},tabIndex:0,role:`group`,"aria-label":V(`talk.messages`),children:G(`div`,{class:s?`flow authored`:`flow`,children:[C&&G(`button`,{type:`button`,class:`button bare earlier`,onClick:T,children:V(`talk.earlier`)}),!C&&p,G(`div`,{class:`log`,id:f,role:`log`,"aria-label":V(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>G(n,{row:t,model:e,whisper:o,author:s,original:c,customer:l},t.key))}),m]})})}
function r_({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return G(pg,{at:e.at});case`new`:return G(`p`,{class:`fresh`,children:V(`talk.new`)});case`line`:return G(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return G(sg,{event:e.event,model:t});case`file`:return G(lg,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return G(ig,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var i_={"form.hello":`How can we help?`,"form.question":`Your question`,"form.name":`Your name`,"form.missing":`This field is required`,"form.email":`Enter a valid email address`,"form.start":`Start chat`,"form.address":`Your email address`,"form.phone":`Your phone number`,"file.lost":`Not sent. Please attach it again.`,"form.leave":`Leave us a message`,"form.send":`Send message`,"form.closed":`We are currently closed`,"form.opens":`We open again on {day} at {time}`,"form.opensToday":`We open again today at {time}`,"line.connecting":`Connecting…`,"line.connected":`Connected`,"talk.previewed":`Our team can see what you type before you send it.`,"line.reconnecting":`Connection lost. Your messages will be sent when it is restored.`,"line.ended":`Ended`,"line.here":`online`,"wait.place":`You are number {count} in the queue`,"wait.estimate":`Estimated wait: about {count} min`,"wait.moment":`One moment, please`,"wait.more":`You keep your position if you close this page. You can add details while you wait.`,"wait.limit":`If you close this page, return within {time} to keep your position.`,"wait.details":`You can add details while you wait.`,"reply.soon":`We will reply as soon as we can`,"reply.today":`We will reply today from {time}`,"reply.tomorrow":`We will reply tomorrow from {time}`,"reply.day":`We will reply on {day} from {time}`,"reply.here":`You can close this page. Our reply will be here when you return.`,"reply.email":`You can close this page. If you are away, we will email our reply to {email}.`,"reply.ask":`Get our reply by email`,"reply.save":`Save`,"reply.within":`We aim to reply within {time}`,"reply.change":`Change email address`,"survey.rating":`Your rating`,"survey.comment":`Your comment`,"survey.done":`Thank you for your rating.`,"survey.used":`This conversation has already been rated, or cannot be rated now.`,"survey.skip":`Skip`,"survey.stars":`{count} of {all} stars`,"idle.left":{one:`Are you still there? This chat will close in {count} second unless you reply.`,other:`Are you still there? This chat will close in {count} seconds unless you reply.`},"idle.over":`This chat is closing.`,"menu.open":`Menu`,"menu.close":`Close`,"menu.save":`Download transcript`,"menu.sound":`Sound`,"menu.end":`End chat`,"menu.new":`Start a new chat`,"locked.signIn":`To continue your chat, sign in or go back to the page where you started it.`,"peek.open":`Open chat`,"copy.title":`Chat transcript, {day}`,"notify.button":`Notify me`,"notify.ask":`Get a notification when we reply while you are away.`,"notify.done":`Notifications are on.`,"notify.failed":`Notifications could not be turned on. Check your browser settings.`,"emails.button":`Unsubscribe`,"emails.ask":`Stop emails about new messages in this chat?`,"emails.done":`You will get no more emails about this chat.`,"emails.failed":`This link is no longer valid.`}
,J=ni({...mr,...i_},di)
,a_=512
,o_=5e3
,s_=F(!ou)
,c_=F(null)
,l_=F(!1)
,Y=F({})
,u_=F({})
,d_=F(``)
;function X(e,t={}){let n={holdfast:e,service:W.service,...t}
;iu&&window.parent.postMessage(n,`*`),au?.postMessage(JSON.stringify(n))
}
function f_(e){window.addEventListener(`message`,({source:t,data:n})=>ou&&t===window.parent&&n&&e(n))
}
f_(e=>{e.holdfast===`shown`&&(s_.value=e.on),e.holdfast===`device`&&au&&(c_.value={kind:e.kind,token:e.token}),e.holdfast===`downloads`&&au&&(l_.value=e.on),e.holdfast===`page`&&(d_.value=String(e.page).slice(0,a_))
});
async function p_(e){let t=e instanceof U&&e.code
;if(!au||t!==`identity_bad`&&t!==`identity_required`)return!1;let n=Y.peek().token
;return new Promise(e=>{let r=Y.subscribe(({token:t})=>{t!==n&&e(!!t&&(!n||rl(t)===rl(n)))
})
;setTimeout(()=>{r(),e(!1)
},o_),X(`identity_needed`,{code:t})
})}
var m_=e=>Object.fromEntries(Object.entries(e??{}).flatMap(([e,t])=>t==null?[]:[[e,String(t)]]))
,h_=e=>Object.fromEntries(Object.entries(e).filter(e=>!!e[1]))
,g_=e=>Object.fromEntries(Object.entries(e).map(([e,t])=>[e.startsWith(`customer.`)?e:`customer.${e}`,t]))
,__=()=>z.value.startsWith(`en`)&&ru[0]||z.value
;function e1(e,t){let{name:n,email:r,phone:i}=Y.value
,a={...h_({name:n,email:r,phone:i}),...e.contact}
,o={"customer.language":__(),...h_({"customer.page":d_.value}),...g_(u_.value),...e.data}
;return{...h_({nick:e.nick||n,text:e.text}),...Object.keys(a).length&&!t?{contact:a}:{},...Object.keys(o).length&&!t?{data:o}:{},...t&&W.invited?{invitation:W.invited.invitation,invited:W.invited.session}:{}}}
function t1({resume:e,invitation:t},n){return n instanceof U?e?J(`refused.link`):t&&[401,403,404,410].includes(n.status)?J(`refused.invitation`):gi(n.details):gi({})}
var n1=`push.${W.service}`
,r1=F(null)
;async function i1(e){e?.vapid_key&&`PushManager`in window&&(r1.value=await B(()=>import(`./notify-subscription.js`),[],import.meta.url))
}
var a1=class{constructor(e,t){this.choice=F(null),this.hasFailed=F(!1),this.key=``,this.conversation=null,this.store=e,this.choice.value=e.get(n1),L(()=>{this.key=t.value?.vapid_key??``,t.value&&this.choice.peek()?.key!==this.key&&this.choose(null)
})
}
follow(e){this.conversation=e;
let t=this.choice.peek()
;t&&this.send(t,!0)
}
reset(){this.conversation=null,this.choice.value=this.store.get(n1),this.hasFailed.value=!1
}
async toggle(){let[e,t,{key:n}]=[this.choice.value,r1.value,this]
;if(this.hasFailed.value=!1,e)return this.choose(null),this.send(e,!1);try{let e=await(iu?t?.subscribeInWindow():t?.subscribe(n))
;e&&this.choose({device:ga(),key:n,subscription:e}),this.conversation&&this.follow(this.conversation)
}catch{this.hasFailed.value=!0
}}
choose(e){this.choice.value=e,e?this.store.set(n1,e):this.store.remove(n1)
}
send({device:e,subscription:t},n){this.conversation?.registerDevice(n?{kind:`web`,...t}:null,e).catch(({status:e})=>{e===422&&(this.choose(null),this.hasFailed.value=!0)
})
}
}
;function o1(e){let t=new Map
;for(let n
 of e.events.value)n.type===`joined`&&[`agent`,`supervisor`].includes(n.party.role)&&t.set(n.party.party,!1),(n.type===`away`||n.type===`back`)&&t.has(n.party)&&t.set(n.party,n.type===`away`),n.type===`left`&&n.reason!==`closed`&&t.delete(n.party);
let n=[...t].at(-1)
;return n?{nick:e.party(n[0])?.nick??``,isAway:n[1]}:null}
var Z=new nl(`localStorage`,`holdfast.`)
,s1=e=>ul({urls:[np.href],service:W.service,storage:Z.area,...e})
,Q=s1()
,c1=(e=W.service)=>Q.visits().get(e)??null
,l1=e=>!!e?.session&&!(Date.parse(e.expires_at??``)<Date.now())
,u1=e=>/^field\.[^/]+$/.test(e)?W.service:/^(?:link|owner|question|draft|field|page|push)\.([^/]+)/.exec(e)?.[1]
;function d1(e){let t=Z.keys(``)
,n=[...new Set([...Q.visits().keys(),...t.flatMap(e=>u1(e)??[])])].filter(e)
;Q.reset(n);
for(let e
 of t)n.includes(u1(e)??``)&&Z.remove(e);
return n}
var f1=5e3
,p1=100
,m1=class{constructor(e){this.key=`page.${W.service}`,this.store=e
}
created(e,t){this.store.set(this.key,{session:e,page:t,count:1,at:Date.now()})
}
report({session:e,access:t},n){this.stop();
let r=this.store.get(this.key)
,i=r?.session===e?r:{session:e,page:``,count:0,at:0}
;if(i.page===n||i.count>=p1)return;let a=Math.min(i.at+f1-Date.now(),f1)
;this.timer=setTimeout(()=>{let e={...i,count:i.count+1,at:Date.now()}
;this.store.set(this.key,e);
let r={id:ga(),set:{"customer.page":n}}
;Q.call(`POST /v1/sessions/{session}/data`,{...t,body:r}).then(()=>this.store.set(this.key,{...e,page:n}),()=>null)
},a)
}
stop(){clearTimeout(this.timer)
}
}
,h1=class{constructor(e,t){this.announced=new nl(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new nl(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
for(let e
 of[`storage`,`pageshow`])globalThis.addEventListener?.(e,()=>this.check());
this.check()
}
announce(e){this.announced.set(e,ga()),this.handle(e)
}
check(){for(let e
 of this.announced.keys(``))this.announced.get(e)!==this.handled.get(e)&&this.handle(e)
}
handle(e){let t=this.announced.get(e)
;this.handled.set(e,t),this.handledByTab.set(e,t),this.clearTab(e)
}
}
,g1=`*`
,_1=`owner.${W.service}`
,e0=F(!1)
,$=F(``)
,t0=F(0)
,n0=window.name===`holdfast-loader`||!!au
,r0=0
,i0=e=>e?rl(e):``
,a0=()=>i0(Y.peek().token)
,o0=e=>c1(e)?.subject||(Z.get(`owner.${e}`)?.hash??``)
,s0=(e,t=0)=>e<t&&t<=Date.now()
,c0=e=>/^holdfast\.(question|draft|field)\./.test(e)&&u1(e.slice(Z.prefix.length))===W.service
;function l0(){let e=c1()
;return(e?e.subject||!Z.get(_1)?.hasGuest:ef(Z,c0))&&o0(W.service)!==a0()?o0(W.service):``}
function u0(){$.value=$.peek()||l0()
}
function d0(){let e=Z.get(_1)
;e&&!a0()&&Z.set(_1,{...e,hasGuest:!0})
}
var f0=W.invited??W.resume
,p0=f0&&l0()?`invited.${f0.session}`:W.service
;function m0(){let e=`field.${p0}/`
;tf(t=>t.startsWith(Z.prefix+e)),Z.clear(e)
}
var h0=({subject:e})=>!a0()||e===``||e===a0()
;function g0(){Y.value={},u_.value={}
}
var _0=new h1(`customer`,e=>{let t=t=>!!t&&[g1,t].includes(e)
;tf(e=>t(u1(e.slice(Z.prefix.length)))),t(W.service)&&(a0()&&a0()===o0(W.service)||g0(),t0.value+=1,$.peek()&&($.value=l0()))
})
;function ev(e,t){let[n,r]=[i0(e.token),o0(W.service)]
,i=n&&r&&n!==r
,a=Z.get(_1)?.at??0
;if(i&&s0(t,a))return r0=a,g0();if(n&&a0()&&n!==a0()&&g0(),Y.value={...Y.value,...e},!n)return;let o=i?d1(e=>o0(e)===r||e.startsWith(`invited.`)):[]
;Z.set(_1,{hash:n,at:s0(t,a)?a:t});
for(let e
 of o)_0.announce(e);
n===$.peek()&&($.value=``)
}
function tv(){n0||e0.peek()||(f0||u0(),e0.value=!0)
}
function nv(){d1(e=>e===W.service||e.startsWith(`invited.`));
let e=[Y.value,u_.value]
;_0.announce(W.service),[Y.value,u_.value]=e
}
var rv=new Map([[`survey.stars`,`stars`],[`survey.comment`,`comment`]])
;async function iv(e,t){let{events:n}=e.getSnapshot()
;if(!n.some(e=>e.type===`flow`&&e.step===`survey.comment`&&e.state!==`begun`))return!1;let r={...e.access,body:{id:ga(),text:t}}
;return!!await Q.call(`POST /v1/sessions/{session}/messages`,r).catch(()=>null)}
var av=e=>`link.${e}/previous`
;function ov(e,{session:t,access:n,party:r},i){Z.set(av(e),{session:t,token:n.token,party:r,next:i})
}
var sv=e=>Z.remove(av(e))
;function cv(e,t){let n=Z.get(av(e))
;return n?.next===t?n:W.previous&&W.resume?.session===t?{...W.previous,next:t}:void 0}
function lv({events:e,parties:t}){return e.some(e=>e.type===`data`&&e.set?.[`system.deferred`])&&e.some(({type:e,by:n=0})=>e===`message`&&/agent|supervisor/.test(t.get(n)?.role??``))}
var uv=F(Z.get(`sound`)??!0)
;L(()=>Z.set(`sound`,uv.value));
var dv=null
;function fv(){if(uv.peek()&&navigator.userActivation?.hasBeenActive!==!1)try{dv??=new AudioContext;
for(let[e,t]
of[[0,660],[.12,880]])pv(dv,dv.currentTime+e,t)
}catch{}}
function pv(e,t,n){let r=e.createOscillator()
,i=e.createGain()
;r.frequency.value=n,i.gain.setValueAtTime(1e-4,t),i.gain.exponentialRampToValueAtTime(.12,t+.02),i.gain.exponentialRampToValueAtTime(1e-4,t+.3),r.connect(i).connect(e.destination),r.start(t),r.stop(t+.32)
}
var mv=6e4
,hv=1e3
,gv=({at:e})=>Q.clock.now()-Date.parse(e)<mv
,_v=()=>s_.value&&!$.value&&document.visibilityState===`visible`
,ey=()=>_v()&&(!!au||document.hasFocus())
,ty=class{constructor(){this.count=F(0),this.preview=F(void 0),this.first=F(void 0),this.counted=0,this.appearedAt=0
}
noteAppearance(){this.appearedAt=Q.clock.now()
}
isSeen(e){return ey()||_v()&&e.length>0&&e.every(({at:e})=>Date.parse(e)<this.appearedAt+hv)}
show(e){let t=e.at(-1)
,n=t&&t.seq>this.counted&&gv(t)
,r=n?t.seq:this.preview.peek()?.seq
;this.counted=Math.max(this.counted,t?.seq??0),this.count.value=e.length,this.preview.value=e.find(({seq:e})=>e===r),n&&fv()
}
clear(){this.counted=0,this.first.value=void 0,this.show([])
}
}
,ny=4
,ry=24e4
,iy=class{constructor(e,t,n=``){this.uploads=F([]),this.limits=F(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e){this.enqueue([...e].map(e=>({id:ga(),file:e,audience:`all`,sent:0})))
}
enqueue(e){this.uploads.value=[...this.uploads.value,...e.map(e=>({...this.check(e.file),...e}))],this.run()
}
check({size:e}){let t=this.limits.value?.largest??1/0
;return e>t?{error:{code:`file_too_large`,status:413,limit:t}}:{}}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:ga(),sent:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),np).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+ry}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sent:e}))
,o=e=>{if(i++>=ny&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
;function ay(e){let{session:t,subscribe:n,getSnapshot:r}=e
,i=F(r())
,a=e=>I(()=>i.value[e])
;return n(()=>i.value=r()),{session:t,events:a(`events`),parties:a(`parties`),outbox:a(`outbox`),typists:a(`typists`),answers:a(`answers`),read:a(`read`),originals:F(new Map),files:new iy(t,{call:Q.call,token:()=>e.access.token,upload:({file:t},n,r)=>e.upload(t,n,r)}),send:(t,n)=>e.send(t,n),isMine:t=>t===e.party,party:(e=0)=>r().parties.get(e),withdraw:t=>(e.discard(t),t.frame.text??``),state:i,conversation:e,held:F([])}}
function oy(e,t){if(!e)return t?J(`reply.within`,{time:oa(t)}):J(`reply.soon`);let n=ra(Date.now(),e)
;return J(n<1?`reply.today`:n===1?`reply.tomorrow`:`reply.day`,{day:ia(e),time:H(e)})}
var sy=class{constructor(){this.left=F(null)
}
count(e){this.over();
let t=()=>{this.left.value=Q.clock.secondsUntil(e)
}
;t(),this.timer=setInterval(t,1e3)
}
over(){clearInterval(this.timer),this.left.value=null
}
}
,cy=[`customer`,`agent`,`supervisor`,`bot`]
;function ly(e,t){return e.type===`message`?cy.includes(t.party(e.by)?.role??``):e.type===`notice`?af(e):e.type===`closed`}
var uy=6e4
,dy=class{constructor(e){this.view=F(`form`),this.model=F(null),this.conversation=I(()=>this.model.value?.conversation),this.state=I(()=>this.model.value?.state.value),this.request=F(``),this.line=I(()=>this.request.value||(this.state.value?.connection??``)),this.ended=I(()=>this.state.value?.ended??``),this.step=F(``),this.survey=I(()=>this.ended.value?rv.get(this.step.value):void 0),this.asks=I(()=>this.step.value!==``&&!this.survey.value),this.trouble=F(``),this.unread=new ty,this.idle=new sy,this.question=_d(Z,`question.${p0}`),this.text=_d(Z,`draft.${p0}`),this.comment=_d(Z,`draft.${p0}/comment`),this.partner=I(()=>this.model.value?o1(this.model.value):null),this.canReopen=I(()=>{let e=this.state.value
,t=!!this.service.value?.continue&&!!e&&(!!W.resume||lv(e))
;return this.ended.value===`over`&&!this.isGone.value&&(this.keepsThread||t)}),this.isGone=I(()=>this.ended.value===`token`||this.ended.value===`over`&&!this.state.value?.events.length),this.previous=I(()=>this.model.value&&cv(this.name,this.model.value.session)),this.isKept=I(()=>this.ended.value!==`token`&&(!!this.model.value||l1(c1()))),this.unreadEvents=I(()=>this.state.value?.unread??[]),this.pages=new m1(Z),this.email=``,this.name=W.service,this.service=e,this.push=new a1(Z,e);
let t=c1()
,n=l1(t)&&t?.session===W.resume?.session?null:W.resume
,r=W.invited??n
;r&&(this.name=`invited.${r.session}`),n&&!l1(c1(this.name))?this.enter({resume:n.token,invited:n.session}):this.enter();
let i=c1(this.name)?.session
;window.addEventListener(`storage`,()=>{let e=i
;(i=c1(this.name)?.session)!==e&&this.elsewhere()
});
let{token:a}=Y.peek()
;Y.subscribe(e=>{let t=$.peek()
;e.token&&e.token!==a&&queueMicrotask(()=>t?this.enterIdentified():this.elsewhere(!0)),a=e.token
}),I(()=>this.state.value?.step??``).subscribe(e=>this.step.value=e),L(()=>this.updateUnread()),L(()=>{let[e,t]=[d_.value,this.conversation.value]
;e&&t&&!$.value&&this.line.value===`connected`?this.pages.report(t,e):this.pages.stop()
}),L(()=>{c_.value&&!$.value&&!this.ended.value&&this.conversation.value?.registerDevice(c_.value).catch(console.error)
}),L(()=>{this.ended.value&&this.idle.over(),this.findReply()
}),setInterval(()=>s_.value&&this.findReply(),uy),document.addEventListener(`visibilitychange`,()=>{this.unread.noteAppearance(),this.updateUnread(),this.findReply()
}),window.addEventListener(`focus`,()=>this.updateUnread())
}
get isInvited(){return this.name!==W.service}
get keepsThread(){return!this.isInvited&&!!this.service.value?.reopen}
begin(e){this.isInvited||d0(),this.enter(e1(e,this.isInvited))
}
say(e){let t=this.conversation.value
;this.unread.first.value=void 0,!t||!this.canReopen.value||this.asks.value?t?.send(e):this.keepsThread?this.reopen(t,e):this.enter({text:e,invited:t.session,continues:t.access.token})
}
again(){let e=this.state.value?.outbox.flatMap(({frame:e})=>e.op===`send`&&e.text?[e.text]:[])??[]
,t=[this.question.value,...e,this.text.value].filter(e=>e.trim())
;this.leave(),m0(),this.text.value=``,this.comment.value=``,this.question.value=t.join(`

`),this.elsewhere()
}
reset(){this.leave(),this.push.reset(),this.trouble.value=``,this.elsewhere()
}
async reopen(e,t){if(this.text.value=t,this.request.value)return;this.request.value=`connecting`;
let n=await iv(e,t)
,r=n||this.conversation.value!==e?e:await e.reopen().catch(()=>null)
;if(this.conversation.value===e){if(this.request.value=``,!r)return this.again();n||this.open(r),this.text.value.startsWith(t)&&(this.text.value=this.text.value.slice(t.length).trimStart(),n||this.say(t))
}}
async enter(e,t=!0){let n=c1(this.name)
,r=e??(n?.session?null:n)
;this.client?.stop();
let i=s1({name:this.name,identity:Y.peek().token&&!this.isInvited?()=>Y.peek().token:void 0,isBackground:()=>!_v(),onRetry:()=>this.request.value&&=`reconnecting`})
;this.client=i,r&&(this.view.value=`starting`,this.trouble.value=``,this.request.value=`connecting`);
try{let t=await(e?i.start(e):i.resume({preferStored:!0,anyOwner:!0}))
;if(!t||this.client!==i)return;r?this.pages.created(t.session,r.data?.[`customer.page`]??``):n||(this.text.value||=this.question.value),(r||!n)&&(this.question.value=``),m0(),this.open(t);
let a=n&&!r&&Y.peek().token&&await i.resume()
;a&&a!==t&&this.client===i&&this.open(a)
}catch(e){let n=t&&this.client===i&&await p_(e)
;if(this.client!==i||!r)return;if(n)return this.enter(r,!1);r.resume&&(this.name=W.service),e instanceof U&&(this.question.value||=r.text??``),this.trouble.value=t1(r,e),this.show(null)
}}
enterIdentified(){this.show(null),this.enter()
}
open(e){let t=this.conversation.peek()
;t&&t.session!==e.session&&ov(this.name,t,e.session),e.onEvent(t=>this.happened(t,e)),this.email=c1(this.name)?.email??``,this.push.follow(e),this.show(e)
}
show(e){tn(()=>{this.idle.over(),this.unread.clear(),this.unread.noteAppearance(),this.model.value=e&&ay(e),this.request.value=``,this.view.value=e?`talk`:`form`
})
}
happened(e,t){let n=this.model.value
;n?.conversation===t&&(e.type===`idle_alert`&&!this.ended.value&&this.idle.count(e.closes_at),ly(e,n)&&this.idle.over(),nf(e)!==null&&gv(e)&&ey()&&t.markRead())
}
async findReply(){if(this.ended.value!==`over`||document.hidden)return;let e=await this.conversation.value?.followUp().catch(()=>null)
;e&&this.open(e)
}
leave(){this.conversation.value?.forget(),sv(this.name),this.client?.stop(),this.client=void 0,this.name=W.service,this.show(null)
}
elsewhere(e=!1){let t=c1(this.name)
;this.view.value===`form`&&(t?t.session&&h0(t):e)&&(t&&!this.isInvited&&!Y.peek().token&&u0(),this.enter(void 0,!e))
}
updateUnread(){let[e,t]=[this.unreadEvents.value,this.conversation.value]
,n=this.unread.isSeen(e)
;n&&e[0]&&(this.unread.first.value=e[0].seq),this.unread.show(n?[]:e),n&&t?.markRead(),t?.checkBackground()
}
}
;function fy(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var py=e=>e.replace(/[\u2066-\u2069]/g,``)
;function my(e){let t=t=>e.isMine(t)?J(`talk.you`):e.party(t)?.nick||J(`talk.someone`)
;return e.events.value.flatMap(n=>{if(n.type===`message`)return[`${H(n.at)} ${t(n.by)}: ${n.text}`];if(n.type===`notice`&&n.kind===`url`)return[`${H(n.at)} ${t(n.by)}: ${n.url}`];let r=hm(n,e)
;return r?[`${H(n.at)} ${py(r)}`]:[]})}
function hy(e,t){let n=e.events.value[0]?.at??new Date().toISOString()
,r=[t,na(n),``,...my(e),``].join(`\r
`)
,i=`${J(`copy.title`,{day:py(ia(n))})}.txt`
;if(l_.value)return X(`download`,{name:i,text:r});let a=document.createElement(`a`)
;a.href=URL.createObjectURL(new Blob([`﻿`,r],{type:`text/plain;charset=utf-8`})),a.download=i,a.click(),setTimeout(()=>URL.revokeObjectURL(a.href),1e4)
}
var gy=()=>document.querySelector(`#chat .roll`)?.focus({preventScroll:!0})
;function _y({model:e}){let t=e.events.value.findLast(e=>e.type===`message`&&e.content?.type===`quick_replies`)
,n=e.outbox.value.some(({frame:e,state:t})=>e.answer&&t!==`refused`)
;if(!t?.content||n||e.answers.value.has(t.seq))return null;let{items:r}=t.content
,i=(n,r)=>{e.send(r,{answer:{to:t.seq,picked:[n]}}),gy()
}
;return G(`div`,{class:`stars`,role:`group`,"aria-label":J(`survey.rating`),children:r.map(({id:e=``,title:t=``},n)=>G(q,{bare:!0,icon:od,iconLabel:J(`survey.stars`,{count:n+1,all:r.length}),onClick:()=>i(e,t)},e))})}
function e2({chat:e,model:t}){let n=()=>{e.step.value=``,e.comment.value=``,gy()
}
;return G(`form`,{class:`comment`,onSubmit:e=>{e.preventDefault();
let r=String(new FormData(e.currentTarget).get(`comment`)).trim()
;r&&t.send(r),n()
},children:[G(cd,{label:J(`survey.comment`),hint:J(`form.optional`),name:`comment`,lines:2,maxLength:1e3,value:e.comment.value,onInput:({currentTarget:t})=>e.comment.value=t.value}),G(`div`,{class:`row`,children:[G(q,{type:`submit`,primary:!0,class:`grow`,children:J(`write.send`)}),G(q,{bare:!0,onClick:n,children:J(`survey.skip`)})]})]})}
function t2({model:e}){let{session:t,events:n}=e
,r=_d(Z,`draft.${p0}/files`)
,i=M(()=>F(JSON.parse(r.peek()||`[]`)),[])
,a=({name:e,after:t})=>n.value.some(n=>n.seq>t&&n.type===`notice`&&n.kind===`file`&&n.name===e)
,o=i.value.filter(e=>e.session===t&&!a(e))
,s=[...e.held.value,...e.files?.uploads.value.map(({file:e})=>e)??[]]
;return ot(()=>{let e=[...o,...s.map(({name:e})=>({session:t,name:e,after:n.peek().at(-1)?.seq??0}))]
;r.value=e.length?JSON.stringify(e):``
},[o.length,s.map(({name:e})=>e).join()]),o.length===0?null:G(`div`,{class:`pending`,children:G(`div`,{class:`message mine last refused`,children:[G(`div`,{class:`what`,dir:`auto`,children:o.map(({name:e})=>e).join(`, `)}),G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:J(`file.lost`)}),G(q,{bare:!0,onClick:()=>i.value=[],children:J(`talk.throwAway`)})]})]})})}
var n2=e=>e?.open===!1&&!!(e.leave_message||e.async)
,r2=()=>Q.service(W.language||navigator.language).catch(()=>null)
,i2=[`name`,`email`,`phone`]
,a2={text:`text`,email:`email`,phone:`tel`,choice:`text`,long:`text`}
,o2={name:`name`,email:`email`,phone:`tel`}
,s2=new Map([[`Email address`,[`en`,`form.address`]],[`Phone number`,[`en`,`form.phone`]],[`E-Mail-Adresse`,[`de`,`form.address`]],[`Telefonnummer`,[`de`,`form.phone`]]])
;function c2(e){let t=(e?.fields??[]).map(e=>({...e,label:function(e){let[t=``,n]=s2.get(e)??[]
;return n&&!z.value.startsWith(t)?J(n):e}(e.label)}))
,n=e=>t.some(({name:t})=>t===e.name)?[]:[{...e,choices:[]}]
,r=n({name:`name`,label:J(`form.name`),kind:`text`,required:t.length===0})
,i=n({name:`email`,label:J(`form.address`),kind:`email`,required:!1})
;return[...r,...n2(e)&&e?.reply_by_email?i:[],...t]}
var l2=e=>/^\S+@\S+\.\S+$/.test(e)
;function u2(e,t){let n={}
;for(let{name:r,kind:i,required:a}
of e){let e=t[r]?.trim()??``
;a&&!e?n[r]=J(`form.missing`):i===`email`&&e&&!l2(e)&&(n[r]=J(`form.email`))
}return n}
function d2({chat:e,service:t,hidden:n}){let r=R({})
,i=c2(t)
,a=e.view.value===`starting`
;return G(`form`,{id:`welcome`,class:`form`,hidden:n,onSubmit:t=>{if(t.preventDefault(),a)return;let n=t.currentTarget
,o=new FormData(n)
,s=e=>String(o.get(e)??``)
,c=Object.fromEntries(i.map(({name:e})=>[e,s(`field.${e}`)]))
,l=s(`first`)
;e.question.value=l,r.value=u2(i,c);
let u=Object.keys(r.value)[0]
;if(u)return n.querySelector(`[name="field.${u}"]`)?.focus();let d=Object.entries(c).flatMap(([e,t])=>t.trim()?[[e,t.trim()]]:[])
,f=c.name?.trim()
;e.begin({...f?{nick:f}:{},text:l.trimEnd(),contact:Object.fromEntries(d.filter(([e])=>i2.includes(e))),data:Object.fromEntries(d.filter(([e])=>!i2.includes(e)).map(([e,t])=>[`customer.${e}`,t]))})
},noValidate:!0,children:[G(cd,{label:J(`form.question`),id:`first`,name:`first`,lines:3,value:e.question.value,onInput:({currentTarget:t})=>{e.question.value=t.value
}}),i.map(e=>G(f2,{field:e,trouble:r.value[e.name]},e.name)),G(`p`,{id:`trouble`,class:e.trouble.value?`trouble`:`unseen`,role:`alert`,children:e.trouble.value||Object.values(r.value)[0]}),G(q,{type:`submit`,primary:!0,"aria-disabled":a,children:J(a?`line.connecting`:n2(t)?`form.send`:`form.start`)})]})}
function f2({field:e,trouble:t}){let{name:n,label:r,kind:i,required:a,choices:o}=e
,s=_d(Z,`field.${p0}/${n}`)
,c=Y.value[n]
;return G(cd,{label:r,hint:a?``:J(`form.optional`),id:n===`name`?`nick`:`field-${n}`,name:`field.${n}`,type:a2[i],autocomplete:o2[n]??`off`,maxLength:n===`name`?128:1e3,"aria-required":a,error:t,value:s.value||c||``,...i===`long`?{lines:2}:{},...i===`choice`?{choices:o.map(e=>({value:e,label:e})),emptyLabel:J(`form.choose`)}:{},onInput:({currentTarget:e})=>{s.value=e.value
}})}
function p2({chat:e}){let t=e.conversation.value
,n=e.partner.value||e.ended.value?null:e.state.value?.status??null
,r=!!n&&rc(n)
,i=!e.partner.value&&!!e.state.value?.queue
;return G(`div`,{id:`queue`,class:`place`,hidden:!r&&!i,children:[G(`div`,{role:`status`,children:r?G(h2,{status:n,email:g2(e)}):i&&G(m2,{status:n})}),r&&t&&G(_2,{status:n,conversation:t,known:g2(e)},t.session)]})}
function m2({status:e}){let{position:t,wait_s:n}=e?.queue??{}
;if(!t)return G(`b`,{children:J(`wait.moment`)});let r=e?.reply?.leave_after_s
,i=!r&&(e?.reply||e?.async)
;return G(x,{children:[G(`b`,{children:J(`wait.place`,{count:t})}),n!==void 0&&G(`p`,{children:J(`wait.estimate`,{count:Math.max(1,Math.round(n/60))})}),G(`p`,{class:`soft`,children:[r&&`${J(`wait.limit`,{time:oa(r)})} `,J(i?`wait.more`:`wait.details`)]})]})}
function h2({status:{reply:e={},queue:t},email:n}){let r=oy(e.opens_at,e.within_s)
;return e.needs_message?G(x,{children:[G(`b`,{children:J(`form.leave`)}),G(`p`,{children:r})]}):G(x,{children:[G(`b`,{children:r}),e.deferred===`slow`&&!e.opens_at&&t.position&&G(`p`,{children:J(`wait.place`,{count:t.position})}),G(`p`,{class:`soft`,children:e.by_email&&n?J(`reply.email`,{email:ti(n)}):J(`reply.here`)})]})}
function g2({model:e,email:t}){return(e.value?.events.value.map(e=>e.type===`created`?e.data?.[`customer.email`]:e.type===`data`?e.set?.[`customer.email`]:void 0))?.findLast(Boolean)??t}
function _2({status:{reply:e={}},conversation:t,known:n}){let r=R(!1)
,i=R(``)
;return!e.asks_email&&!r.value?e.by_email&&n&&!e.needs_message?G(q,{bare:!0,class:`change`,onClick:()=>r.value=!0,children:J(`reply.change`)}):null:G(`form`,{class:`address`,onSubmit:a=>{a.preventDefault();
let o=String(new FormData(a.currentTarget).get(`email`)).trim()
,s=l2(o)&&!(e.asks_email&&o===n)
;i.value=s?``:J(`form.email`),s&&(t.setData({"customer.email":o}),r.value=!1,gy())
},noValidate:!0,children:[G(cd,{label:J(`reply.ask`),name:`email`,type:`email`,dir:`ltr`,autocomplete:`email`,maxLength:254,defaultValue:n,error:i.value}),G(q,{type:`submit`,children:J(`reply.save`)})]})}
var e4=F(null)
;function t4({chat:e,title:t,hasPreview:n}){let r=e.model.value
,i=e.ended.value!==``
,a=i&&!e.asks.value
,o=e.survey.value
,[s,c]=[e.previous.value,e4.value]
;s&&!c&&B(()=>import(`./chat-Earlier.js`).then(e=>e4.value=e.default,console.error),[],import.meta.url);
let l=!a||e.canReopen.value&&o!==`comment`
,u=!a&&r?.held.value||[]
;return G(`section`,{id:`chat`,hidden:!r,"aria-label":t,children:[r&&G(n_,{model:r,id:`log`,before:s&&c&&G(c,{previous:s,model:r}),unread:e.unread.first.value,customer:a?`over`:(e,t)=>r.send(e,{answer:t}),children:[o===`stars`&&G(_y,{model:r}),G(gm,{model:r}),G(dm,{model:r,id:`pending`,onEdit:t=>e.text.value=r4(e.text.value,t)}),G(pf,{model:r}),G(t2,{model:r}),e.isGone.value&&G(`p`,{class:`event`,children:J(`refused.gone`)})]},r.session),G(p2,{chat:e}),G(n4,{chat:e}),r&&o===`comment`&&G(e2,{chat:e,model:r}),r&&G(df,{files:u,onRemove:e=>r.held.value=u.filter((t,n)=>n!==e)}),r&&n&&!a&&G(`p`,{class:`event`,children:J(`talk.previewed`)}),r&&l&&G(md,{id:`text`,formId:`composer`,draft:e.text,focus:document.hasFocus(),before:!a&&G(cf,{model:r,onFiles:(e,t=!1)=>{if(!t)return r?.files?.add(e);r&&(r.held.value=[...u,...e]),document.getElementById(`text`)?.focus()
}}),hasFiles:u.length>0,onSend:t=>{t&&e.say(t),r.files?.add(u),r.held.value=[]
},onTyping:(t,r)=>e.conversation.value?.typing(t,n?r:void 0)}),G(`div`,{id:`after`,hidden:!i||e.canReopen.value||o===`comment`,children:[G(q,{primary:!o,id:`again`,icon:nd,onClick:()=>e.again(),children:J(`menu.new`)}),G(q,{icon:ed,onClick:()=>r&&hy(r,t),children:J(`menu.save`)})]})]})}
function n4({chat:e}){let t=e.idle.left.value
;return G(x,{children:[G(`p`,{id:`idle`,class:`notice`,role:`alert`,hidden:t===null,children:t?J(`idle.left`,{count:t}):J(`idle.over`)}),G(`p`,{class:`notice`,role:`status`,hidden:e.line.value!==`reconnecting`,children:J(`line.reconnecting`)}),e.push.hasFailed.value&&G(`p`,{id:`notify-failed`,class:`notice`,role:`alert`,children:J(`notify.failed`)})]})}
var r4=(e,t)=>e.trim()?`${t}
${e}`:t
;function i4({chat:e,title:t,logo:n}){let r=e.partner.value
,i=e.line.value
;return G(`header`,{children:[r?G(ld,{name:r.nick??``,highlighted:!0}):n&&G(`img`,{class:`logo`,src:n,alt:``}),G(`div`,{class:`grow`,children:[G(`h1`,{id:`title`,class:`cut`,dir:`auto`,children:r?.nick||t}),G(`p`,{id:`line`,class:`cut`,role:`status`,"data-state":i,children:i===`connected`&&r&&!r.isAway?`${t}, ${J(`line.here`)}`:i&&i!==`reconnecting`?J(`line.${i}`):``})]}),e.model.value&&G(a4,{chat:e,title:t}),ou&&G(q,{bare:!0,iconLabel:J(`menu.close`),icon:lu,onClick:()=>X(`close`)})]})}
function a4({chat:e,title:t}){let n=R(!1)
,r=st(null)
,i=e.model.value
,a=!!e.push.choice.value
;at(()=>{let e=e=>{r.current?.contains(e.target)||(n.value=!1)
}
;return document.addEventListener(`pointerdown`,e),document.addEventListener(`focusin`,e),()=>{document.removeEventListener(`pointerdown`,e),document.removeEventListener(`focusin`,e)
}},[]);
let o=e=>()=>{n.value=!1,e()
}
;return G(`div`,{class:`menu`,ref:r,onKeyDown:e=>{e.key===`Escape`&&n.value&&(e.stopPropagation(),n.value=!1,r.current?.querySelector(`button`)?.focus())
},children:[G(q,{bare:!0,iconLabel:J(`menu.open`),icon:uu,"aria-expanded":n.value,onClick:()=>{n.value=!n.value
}}),G(`div`,{class:`items`,hidden:!n.value,children:[G(q,{bare:!0,icon:ed,onClick:o(()=>i&&hy(i,t)),children:J(`menu.save`)}),G(q,{bare:!0,icon:sd,"aria-pressed":uv.value,onClick:()=>{uv.value=!uv.value
},children:[J(`menu.sound`),uv.value?G(du,{}):null]}),r1.value&&!e.ended.value&&G(q,{bare:!0,id:`notify`,icon:nd,"aria-pressed":a,onClick:()=>e.push.toggle(),children:[J(`notify.button`),a?G(du,{}):null]}),e.ended.value?G(q,{bare:!0,icon:nd,onClick:o(()=>e.again()),children:J(`menu.new`)}):G(q,{bare:!0,id:`end`,icon:td,onClick:o(()=>e.conversation.value?.close()),children:J(`menu.end`)})]})]})}
function o4({chat:e,service:{value:t}}){let n=W.title||fy(W.service,t?.title)
,r=e.view.value!==`talk`
,i=e.unread.count.value
;document.title=i?`(${i}) ${n}`:n;
let a=e.unread.preview.value
,o=a&&!s_.value&&!$.value&&nf(a)
;return at(()=>X(`unread`,{count:i}),[i]),at(()=>{document.documentElement.classList.toggle(`peeks`,!!o),X(`peek`,{on:!!o})
},[!!o]),$.value?G(c4,{chat:e}):o?G(l4,{name:e.model.value?.party(a.by)?.nick??``,text:o,onClose:()=>e.unread.preview.value=void 0}):G(`main`,{class:r?`chat greets`:`chat`,onKeyDown:e=>{e.key===`Escape`&&X(`close`)
},children:[G(i4,{chat:e,title:n,logo:t?.appearance?.logo}),r&&G(u4,{service:t}),G(d2,{chat:e,service:t,hidden:!r},e.model.value?.session),G(t4,{chat:e,title:n,hasPreview:!!t?.typing_preview})]})}
var s4=F(!ou)
;setTimeout(()=>s4.value=!0,3e3);
function c4({chat:e}){let t=e&&s4.value
;return G(`main`,{class:`chat prompt`,children:[G(`p`,{role:`status`,children:J(t?e.ended.value===`token`?`refused.gone`:`locked.signIn`:`line.connecting`)}),t&&G(q,{onClick:nv,children:J(`menu.new`)}),ou&&G(q,{onClick:()=>X(`close`),children:J(`menu.close`)})]})}
function l4({name:e,text:t,onClose:n}){return G(`div`,{class:`peek`,children:[G(ld,{name:e,highlighted:!0}),G(`button`,{type:`button`,class:`said`,"aria-label":J(`peek.open`),onClick:()=>X(`open`),children:[G(`b`,{dir:`auto`,children:e}),G(`span`,{dir:`auto`,children:um(t)})]}),G(q,{bare:!0,iconLabel:J(`menu.close`),icon:td,onClick:n})]})}
function u4({service:e}){var t
;let n=e?.open===!1
,r=n2(e)
;return G(`div`,{class:`hello`,children:[G(`h2`,{dir:`auto`,children:r?J(`form.leave`):n?(t=e.opens_at)?ra(Date.now(),t)===0?J(`form.opensToday`,{time:H(t)}):J(`form.opens`,{day:ia(t),time:H(t)}):J(`form.closed`):e?.appearance?.headline||J(`form.hello`)}),r&&G(`p`,{children:oy(e?.opens_at)}),e?.greeting&&!n&&G(`p`,{dir:`auto`,children:e.greeting}),G(`svg`,{class:`wave`,viewBox:`0 0 400 26`,preserveAspectRatio:`none`,"aria-hidden":`true`,children:G(`path`,{d:`M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z`})})]})}
var d4=[1,2,3,4,5]
;function f4(e){let t=this.length-1
;for(;t>=0&&!e(this[t],t,this);)--t;
return t}
function p4(e){return this[this.findLastIndex(e)]}
for(let[e,t]
of Object.entries({findLast:p4,findLastIndex:f4}))e in Array.prototype||Object.defineProperty(Array.prototype,e,{value:t,writable:!0,configurable:!0});
var m4=F(null)
,h4=document.documentElement
;h4.classList.toggle(`framed`,ou),[`light`,`dark`].includes(W.theme)&&h4.classList.add(W.theme);
function g4(){let e=W.theme?W.theme===`dark`:_4.matches
,t=W.accent||m4.value?.appearance?.accent||``
;h4.style.cssText=``;
for(let[n,r]
of Object.entries(ha(t,e)??{}))h4.style.setProperty(n,r)
}
var _4=matchMedia(`(prefers-color-scheme: dark)`)
;_4.addEventListener(`change`,g4),L(g4);
var e3=document.getElementById(`page`)
,t3=async function(e,t){let n=ii([hr.peek()??``,...e],t)
;_r=n;
try{await Promise.all(ei.map(e=>e(n)))
}catch{await Promise.all(ei.map(e=>e(`en`)))
}z.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=z.value,document.documentElement.dir=gr.includes(n)?`rtl`:`ltr`
}(ru,fi)
,n3=e=>{m4.value=e,e?.track_page&&X(`track`),i1(e)
}
,r3=W.service===`_preview`?function(e){addEventListener(`message`,({source:t,data:n})=>iu&&t===parent&&n?.holdfast===`preview`&&e(n.service)),addEventListener(`submit`,e=>{e.preventDefault(),e.stopPropagation()
},!0)
}(n3):r2().then(n3)
;h4.classList.add(`early`),Promise.race([Promise.all([t3,r3]),new Promise(e=>setTimeout(e,500))]).then(()=>h4.classList.remove(`early`)),window.addEventListener(`hashchange`,()=>location.reload());
var i3=()=>{(document.hasFocus()&&document.activeElement===document.body&&matchMedia(`(pointer: fine)`).matches?[...document.querySelectorAll(`#text, #first`)]:[]).find(e=>e.offsetParent)?.focus()
}
;window.addEventListener(`focus`,i3),e3&&W.rate?k(G(function({link:{session:e,token:t},service:{value:n}}){let r=R(``)
,i=R(d4.find(e=>e===W.score))
,a=_d(Z,`draft.invited.${e}/comment`)
;(r.value===`survey.done`||r.value===`survey.used`)&&(a.value=``);
let o=R(!1)
,s=n=>uo(()=>Q.call(`POST /v1/sessions/{session}/rating`,{path:{session:e},body:{token:t,...n}}))
,c=e=>{r.value||=e instanceof U&&e.code===`session_closed`?`survey.used`:`emails.failed`
}
;return at(()=>void s({}).catch(c),[]),document.title=W.title||fy(W.service,n?.title),G(`main`,{class:`chat prompt`,children:[G(`h1`,{dir:`auto`,children:document.title}),G(`p`,{role:`status`,children:J(r.value||`survey.rating`)}),!r.value&&G(`form`,{class:`comment`,onSubmit:e=>{if(e.preventDefault(),!i.value)return;o.value=!0;
let t=String(new FormData(e.currentTarget).get(`comment`))
;s({score:i.value,comment:t}).then(()=>r.value=`survey.done`,c)
},children:[G(`div`,{class:`stars`,role:`group`,"aria-label":J(`survey.rating`),children:d4.map(e=>G(q,{bare:!0,icon:od,iconLabel:J(`survey.stars`,{count:e,all:d4.length}),"aria-pressed":e===i.value,onClick:()=>i.value=e},e))}),G(cd,{label:J(`survey.comment`),hint:J(`form.optional`),name:`comment`,lines:3,maxLength:1e3,value:a.value,onInput:({currentTarget:e})=>a.value=e.value}),G(q,{type:`submit`,primary:!0,disabled:!i.value||o.value,children:J(`write.send`)})]})]})},{link:W.rate,service:m4}),e3):e3&&(W.notify||W.unsubscribe)?k(G(function({service:{value:e}}){let t=R(`ask`)
,{unsubscribe:n}=W
,r=n?`emails`:`notify`
,i=W.title||fy(W.service,e?.title)
,a=async()=>{if(!n)return r1.value?.subscribeForOpener(e?.vapid_key??``);let{session:t,token:r}=n
;await uo(()=>Q.call(`POST /v1/sessions/{session}/unsubscribe`,{path:{session:t},query:{token:r}}))
}
;return document.title=i,G(`main`,{class:`chat prompt`,children:[G(`h1`,{dir:`auto`,children:i}),G(`p`,{role:`status`,children:J(`${r}.${t.value}`)}),G(q,{primary:!0,hidden:t.value===`done`,disabled:!n&&!r1.value,onClick:()=>a().then(()=>t.value=`done`,()=>t.value=`failed`),children:J(`${r}.button`)})]})},{service:m4}),e3):e3&&e0.subscribe(e=>e?function(e){let[t,n]=[new dy(m4),t0.peek()]
;t0.subscribe(r=>{r>n&&t.reset(),k(G(o4,{chat:t,service:m4},r),e),i3()
}),L(()=>X(`talking`,{on:!!t.model.value&&!t.ended.value})),L(()=>X(`kept`,{on:t.isKept.value}))
}(e3):k(G(c4,{}),e3)),async function(){ou&&ml();
let e=Q.owner()
;f_(async t=>{await e,_0.check();
let n=`at`in t&&t.at||Date.now()
,r=!s0(n,r0)&&!s0(n,Z.get(`resetAt`)??0)
;t.holdfast===`shown`&&(n0=!1),t.holdfast===`reset`&&function(e){g0(),e!==Z.get(`resetAt`)&&(d1(()=>!0),Z.set(`resetAt`,e),_0.announce(g1)),X(`reset`)
}(n),t.holdfast===`identify`&&r&&ev(m_(t.known),n),t.holdfast===`set`&&r&&(u_.value={...u_.value,...m_(t.data)}),t.holdfast===`reset`&&X(`customer`,{hash:``}),t.holdfast===`identify`&&t.known?.token&&X(`customer`,{hash:i0(`${t.known.token}`)}),tv()
}),X(`ready`),await e,tv()
}();
export{I as a,G as i,r_ as n,F as o,hg as r,M as s,Q as t};