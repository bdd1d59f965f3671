const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./chat-Home.js`,`./Home.css`]))=>i.map(i=>d[i])
;var M
,ir
,or
,dr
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
function b(e,t,n,r,i){var a={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:d,__v:i||++ir,__i:-1,__u:0}
;return!i&&M.vnode&&M.vnode(a),a}
function x(e){return e.children}
function S(e,t){this.props=e,this.context=t,this.__g=0
}
function ee(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&ee(e.__,e.__i+1)}
function C(e){(8&e.__g||(e.__g|=8,dr.push(e),a++))&&i==M.debounceRendering||((i=M.debounceRendering)||queueMicrotask)(w)
}
function w(){try{for(var e
,t
,n
,r
,s
,c
,l
,u=1
;dr.length;)if(M.__k&&M.__k(),dr.length>u&&dr.sort(o),e=dr.shift(),u=dr.length,e&&8&e.__g&&(s=e.__P)&&(r=(t=e.__v).__e,c=[],l=[],(n=_({constructor:d},t)).__v=t.__v+1,M.vnode&&M.vnode(n),ae(s,n,t,e.__n,s.namespaceURI,32&t.__u?[r]:null,c,r||ee(t),32&t.__u,l),n.__v=t.__v,n.__.__k[n.__i]=n,ce(c,n,l),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(e){return e&&(n.__e=e.__e)})
}finally{(a=dr.length)&&(i||queueMicrotask)(w)
}}
function te(e,t,n,r,i,a,o,s,c,l,u){var d
,m
,g
,_
,v
,y
,b
,x=r.__k||p
;for(h(t)||(t=[t]),c=ne(n,t,x,c,y=t.length),d=0;d<y;d++)(g=n.__k[d])!=null&&(m=~g.__i&&x[g.__i]||f,g.__i=d,b=ae(e,g,m,i,a,o,s,c,l,u),_=g.__e,(m.ref!=g.ref||8&m.__u)&&(m.ref&&le(m.ref,null,g,m),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==m.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=T(g,c,e,!m.__v),m.__&&(m.__=m.__e=null),g.__u&=-21);
return n.__e=v,c}
function ne(e,t,n,r,i){var a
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
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=S[a]=b(null,o):h(o)?o=S[a]=b(x,{children:o}):o.constructor===d&&o.__b?o=S[a]=b(o.type,o.props,o.key,o.ref,o.__v):S[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=E(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>g?v--:i<g&&v++),typeof o.type!=`function`&&(o.__u|=4))):S[a]=null;
if(y){for(u=[],f=[],a=0;a<i;a++)if((o=S[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,f[a]=v+1
}for(v=u.length;a--;)f[a]&&(f[a]==v?v--:S[a].__u|=4)
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=ee(s)),ue(s,s));
return r}
function T(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=T(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=ee(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function E(e,t,n,r){var i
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
}}else if(t[0]==`o`&&t[1]==`n`)typeof n!=`function`&&(n=null),(e.__e||={})[t]=n,n&&typeof r==`function`||(o=u[t]||(u[t]=function(e){return function(t){var n=this.__e
;if(n){if(n=n[e],t[s]==null)t[s]=l++;
else if(t[s]<this.__a[e])return;return n(M.event?M.event(t):t)}}}(t)),(e.__a||={})[t]=l,a=t!=(t=t.replace(c,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function ae(e,t,n,r,i,a,o,s,c,l){var u
,h
,y
,b
,C
,w
,ne
,T
,E
,re
,ae
,ce
,le
,fe
,pe
,D
,me
,he
,O=t.type
;if(t.constructor!==d)return null;128&n.__u&&(c=32&n.__u,u=n.__c.__z)&&(t.__u|=c,h=a=[],u.nodeType==8?s=oe(u,a):a.push(u),s=a[0]||s),(u=M.__b)&&u(t);
e:if(typeof O==`function`){y=o.length;
try{if(T=t.props,E=(u=O.prototype)&&u.render,re=(u=O.contextType)&&r[u.__c],ae=u?re?re.props.value:u.__:r,(b=n.__c)?(t.__c=b,2&b.__g&&(b.__g|=1)):(E?t.__c=b=new O(T,ae):(t.__c=b=new S(T,ae),b.constructor=O,b.render=de),re&&re.sub(b),b.state||(b.state={}),b.__n=r,b.__g|=8,b.__h=[],b.__k=[]),E&&(b.__s||(b.__s=b.state),O.getDerivedStateFromProps&&(b.__s==b.state&&(b.__s=_({},b.__s)),_(b.__s,O.getDerivedStateFromProps(T,b.__s)))),C=b.props,w=b.state,b.__v=t,n.__c){if(T!==C&&E&&!O.getDerivedStateFromProps&&b.componentWillReceiveProps&&b.componentWillReceiveProps(T,ae),t.__v==n.__v&&!(8&b.__g)||!(4&b.__g)&&b.shouldComponentUpdate&&!1===b.shouldComponentUpdate(T,b.__s,ae)){t.__v!=n.__v&&(b.props=T,b.state=b.__s,b.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(e){e&&(e.__=t)
}),p.push.apply(b.__h,b.__k),b.__k=[],b.__h.length&&o.push(b),s=ee(n);
break e}b.componentWillUpdate&&b.componentWillUpdate(T,b.__s,ae),E&&b.componentDidUpdate&&b.__h.push(function(){b.componentDidUpdate(C,w,ne)
})
}else E&&!O.getDerivedStateFromProps&&b.componentWillMount&&b.componentWillMount(),E&&b.componentDidMount&&b.__h.push(b.componentDidMount);
b.context=ae,b.props=T,b.__P=e,b.__g&=-5,ce=M.__r,le=E?1:25;
do b.__g&=-9,ce&&ce(t),u=b.render(b.props,b.state=b.__s,b.context);
while(8&b.__g&&--le);E&&(p.push.apply(b.__h,b.__k),b.__k=[]),b.state=b.__s,b.getChildContext&&(r=_({},r,b.getChildContext())),E&&n.__c&&b.getSnapshotBeforeUpdate&&(ne=b.getSnapshotBeforeUpdate(C,w)),fe=u&&u.type===x&&u.key==null?u.props.children:u,T.__P&&(u=s,i=(e=T.__P).namespaceURI,c=a=null,n.props&&n.props.__P!=e&&(n.__k.some(function(e){e&&ue(e,e)
}),n.__k=null),s=n.__k&&ee(n,0)),s=te(e,fe,t,n,r,i,a,o,s,c,l),T.__P&&(t.__e=null,s=u),t.__u&=-161,h&&h.some(v),b.__h.length&&o.push(b),1&b.__g&&(b.__g&=-4)
}catch(e){if(o.length=y,t.__v=null,c||a){if(e&&e.then){if(t.__u|=128|c,a){for(~(me=a.indexOf(s||void 0))||(me=a.length);(he=a[me-1])&&he.nodeType==8;)me--;
for(;me<a.length;me++)if(he=a[me]){if(a[me]=null,pe){if(he==D)break}else{if(he.nodeType!=8)break;he.data.startsWith(`$s`)&&(D=oe(pe=he))
}}}if(!pe){for(;s&&s.nodeType==8&&s.nextSibling;)s=s.nextSibling;
pe=s
}(u=oe(pe=t.__c.__z||(t.__c.__z=pe)))?(t.__e=pe,s=u):t.__e=s,s&&=s.nextSibling
}else a&&a.some(v)
}else t.__e=n.__e;
t.__k||=n.__k||[],t.__k.some(function(e){e&&(e.__=t)
}),e&&e.then||se(t),(u=n.__c)&&u.__v!=t&&((t.__c=u).__v=t),M.__e(e,t,n)
}}else s=t.__e=function(e,t,n,r,i,a,o,s,c,l){var u
,d
,p
,h
,_
,y
,b
,x
,S=n.props||f
,C=t.props
,w=t.type
;if(w==`svg`?i=`http://www.w3.org/2000/svg`:w==`math`?i=`http://www.w3.org/1998/Math/MathML`:i||=`http://www.w3.org/1999/xhtml`,a){for(u=0;u<a.length;u++)if((_=a[u])&&(w?_.localName==w:_.nodeType==3)){e=_,a[u]=null;
break}}if(!e){if(x=l.ownerDocument||document,!w)return x.createTextNode(C);e=x.createElementNS(i,w,C.is?C:l),s&&=(M.__m&&M.__m(t,a),!1),a=null
}if(w){if(l=w==`template`&&e.content||e,a=w==`textarea`&&C.defaultValue!=null?null:a&&g.call(l.childNodes),!s&&a)for(S={},u=0;u<e.attributes.length;u++)S[(_=e.attributes[u]).name]=_.value;
for(u in S)_=S[u],u==`dangerouslySetInnerHTML`?p=_:u==`children`||u in C||u==`value`&&`defaultValue`in C||u==`checked`&&`defaultChecked`in C||ie(e,u,null,_,i);
for(u in C)_=C[u],u==`children`?h=_:u==`dangerouslySetInnerHTML`?d=_:u==`value`?y=_:u==`checked`?b=_:s&&typeof _!=`function`||S[u]===_||ie(e,u,_,S[u],i);
d?(s||p&&(d.__html==p.__html||d.__html==e.innerHTML)||(e.innerHTML=d.__html),t.__k=[]):(p&&(e.textContent=``),(w==`foreignObject`||i==`http://www.w3.org/1998/Math/MathML`&&m.test(w))&&(i=`http://www.w3.org/1999/xhtml`),te(l,h,t,n,r,i,a,o,a?a[0]:n.__k&&ee(n,0),s,c),a&&a.some(v)),s&&w!=`textarea`||(u=`value`,w==`progress`&&y==null?e.removeAttribute(u):y==null||y===e[u]&&(w!=`progress`||y)||ie(e,u,y,S[u],i),u=`checked`,b!=null&&b!=e[u]&&ie(e,u,b,S[u],i))
}else S===C||s&&e.data==C||(e.data=C);
return e}(n.__e,t,n,r,i,a,o,c,l,e);
return(u=M.diffed)&&u(t),s}
function oe(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function se(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(se))
}
function ce(e,t,n){for(var r=0
;r<n.length;)le(n[r++],n[r++],n[r++]);
M.__c&&M.__c(t,e),e.some(function(t){try{e=t.__h,t.__h=[],e.some(function(e){e.call(t)
})
}catch(e){M.__e(e,t.__v)
}})
}
function le(e,t,n,r){try{typeof e==`function`?t?t.__x=e(t)||1:(r&&=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t==`function`?t():e(null)):e.current=t
}catch(e){M.__e(e,n)
}}
function ue(e,t,n){var r
,i
,a
,o
;if(M.unmount&&M.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||le(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()
}catch(e){M.__e(e,t)
}r.__P=r.__n=null
}if(r=e.__k)for(o=0;o<r.length;o++)r[o]&&ue(r[o],t,typeof e.type!=`function`||n&&!e.props.__P);
n||((r=e.__c)&&(r=r.__z)&&(i=oe(r,a=[]))&&(r==e.__e&&a.some(v),v(i),v(r)),v(e.__e)),e.__e=e.__c=e.__=null
}
function de(e,t,n){return this.constructor(e,n)}
function fe(e,t){var n
,r
,i
,a
;M.__&&M.__(e,t),t.nodeType==9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=b(x,{children:[e]}),i=[],a=[],ae(t,t.__k,r||f,f,t.namespaceURI,r?null:t.firstChild?g.call(t.childNodes):null,i,r?r.__e:t.firstChild,n,a),ce(i,t.__k,a),t.__k.props.children=null
}
M={__e:function(e,t,n,r){for(var i
,o
,s
;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;
try{if((s=(o=i.constructor)&&o.getDerivedStateFromError)&&i.setState(o.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),s=1),s&&8&i.__g)return void(i.__g|=2)}catch(t){e=t
}}throw a=0,e}},ir=0,or=function(e){return e!=null&&e.constructor===d},S.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=_({},this.state)),typeof e==`function`&&(e=e(_({},n),this.props)),e&&(_(n,e),this.__v&&(t&&this.__k.push(t),C(this)))
},S.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),C(this))
},S.prototype.render=x,dr=[],a=0,o=function(e,t){return e.__v.__b-t.__v.__b},s=Symbol(),c=/(PointerCapture)$|Capture$/i,l=0,u={};
var pe
,D
,me
,he=Object.is
,O=0
,ge=[]
,_e=[]
,k=M
,et=k.__r
,tt=k.diffed
,nt=k.__c
,rt=k.unmount
;function it(e){var t=pe++
;k.__h&&k.__h(D,t,O||e),O=0;
var n=D.__H||(D.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function A(e,t){var n=it(3)
;!k.__s&&mt(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,D.__H.__h.push(n))
}
function at(e,t){var n=it(4)
;!k.__s&&mt(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,D.__h.push(n))
}
function j(e){return O=5,ot(function(){return{current:e}},[])}
function ot(e,t){var n=it(7)
;return mt(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function st(e){for(var t
,n=[]
,r=function(){try{ft(t)
}catch(r){e?k.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=_e.shift();)r();
_e=n
}
function ct(){var e
;do for(st(1);e=ge.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(ft),t.__h.some(pt),t.__h=[]
}catch(n){t.__h=[],k.__e(n,e.__v)
}}while(_e.length)}
k.__k=st,k.__r=function(e){et&&et(e);
var t=e.__c
,n=t.__H
;n&&(D==t?t.__h=[]:(n.__h.some(ft),n.__h.some(pt)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),D=t,pe=0
},k.diffed=function(e){tt&&tt(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&dt(ge.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),D=null
},k.__c=function(e,t){t.some(function(e){try{e.__h.some(ft),e.__h=e.__h.filter(function(e){return!e.__||pt(e)})
}catch(t){e.__h=[function(){throw t}]
}}),nt&&nt(e,t)
},k.unmount=function(e){rt&&rt(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,dt(_e.push(r))
}else ft(r)
}catch(e){t=e
}}),r.__H=void 0,t&&k.__e(t,r.__v))
};
var lt=typeof requestAnimationFrame==`function`
;function ut(e){var t=function(){clearTimeout(n),lt&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=lt&&requestAnimationFrame(t)
}
function dt(e){e!=1&&me==k.requestAnimationFrame||((me=k.requestAnimationFrame)||ut)(ct)
}
function ft(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function pt(e){e.__c=e.__()
}
function mt(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!he(t,e[n])})}
var e=Symbol.for(`preact-signals`)
;function ht(){if(nn>1)nn--;
else{var e
,t=!1
;for((function(){var e=sn
;for(sn=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();tn!==void 0;){var n=tn
;for(tn=void 0,rn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&un(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(rn=0,nn--,t)throw e}}
function gt(e){if(nn>0)return e();on=++an,nn++;
try{return e()}finally{ht()
}}
var _t
,N=void 0
;function en(e){var t=N
,n=_t
;_t=N=void 0;
try{return e()}finally{N=t,_t=n
}}
var tn=void 0
,nn=0
,rn=0
,an=0
,on=0
,sn=void 0
,cn=0
;function ln(e){if(N!==void 0){var t=e.n
;if(t===void 0||t.t!==N)return t={i:0,S:e,p:N.s,n:void 0,t:N,e:void 0,x:void 0,r:t},N.s!==void 0&&(N.s.n=t),N.s=t,e.n=t,32&N.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=N.s,t.n=void 0,N.s.n=t,N.s=t),t}}
function P(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
function F(e,t){return new P(e,t)}
function un(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function dn(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function fn(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function pn(e,t){P.call(this,void 0,t),this.x=e,this.s=void 0,this.g=cn-1,this.f=4
}
function I(e,t){return new pn(e,t)}
function mn(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){nn++;
var n=N
;N=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,hn(e),t}finally{N=n,ht()
}}}
function hn(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,mn(e)
}
function gn(e){if(N!==this)throw Error(`Out-of-order effect`);fn(this),N=e,this.f&=-2;
try{8&this.f&&hn(this)
}finally{ht()
}}
function _n(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,_t&&_t.push(this)
}
P.prototype.brand=e,P.prototype.h=function(){return!0},P.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?en(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},P.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&en(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},P.prototype.subscribe=function(e){var t=this
;return L(function(){var n=t.value
;en(function(){return e(n)})
},{name:`sub`})},P.prototype.valueOf=function(){return this.value},P.prototype.toString=function(){return this.value+``},P.prototype.toJSON=function(){return this.value},P.prototype.peek=function(){var e=this
;return en(function(){return e.value})},Object.defineProperty(P.prototype,"value",{get:function(){var e=ln(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(rn>100)throw Error(`Cycle detected`);{let e=this
;nn!==0&&rn===0&&e.l!==on&&(e.l=on,sn={S:e,v:e.v,i:e.i,o:sn})
}this.v=e,this.i++,cn++,nn++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{ht()
}}}}),pn.prototype=new P,pn.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===cn))return!0;if(this.g=cn,this.f|=1,this.i>0&&!un(this))return this.f&=-2,!0;var e=N
;try{dn(this),N=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return N=e,fn(this),this.f&=-2,!0},pn.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}P.prototype.S.call(this,e)
},pn.prototype.U=function(e){if(this.t!==void 0&&(P.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},pn.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(pn.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=ln(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}}),_n.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},_n.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,mn(this),dn(this),nn++;
var e=N
;return N=this,gn.bind(this,e)},_n.prototype.N=function(){2&this.f||(this.f|=2,this.u=tn,tn=this)
},_n.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||hn(this)
},_n.prototype.dispose=function(){this.d()
};
function L(e,t){var n=new _n(e,t)
;try{n.c()
}catch(e){throw n.d(),e}var r=n.d.bind(n)
;return r[Symbol.dispose]=r,r}
var er
,tr
,nr=typeof window<`u`&&!!window.__PREACT_SIGNALS_DEVTOOLS__
,rr=[]
;function t(e,t){M[e]=t.bind(null,M[e]||function(){})
}
function ar(e){if(tr){var t=tr
;tr=void 0,t()
}tr=e&&e.S()
}
function n(e){var t=this
,n=e.data
,r=R(n)
;r.name=`ReactiveDom`,r.value=n;
var i=ot(function(){for(var e=t
,n=t.__v
;n=n.__;)if(n.__c){n.__c.__$f|=4;
break}var i=I(function(){var e=r.value.value
;return e===0?0:!0===e?``:e||``})
,a=I(function(){return!Array.isArray(i.value)&&!or(i.value)})
,o=L(function(){if(this.N=ur,a.value){var t=i.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,s=t.__$u.d
;return t.__$u.d=function(){o(),s.call(this)
},[a,i]},[])
,a=i[0]
,o=i[1]
;return a.value?o.peek():o.value}
function sr(e,t,n,r){var i=t in e&&e.ownerSVGElement===void 0
,a=F(n)
;return{o:function(e,t){a.value=e,r=t
},d:L(function(){this.N=ur;
var n=a.value.value
;r[t]!==n&&(r[t]=n,i?e[t]=n:n!=null&&(!1!==n||t[4]===`-`)?e.setAttribute(t,n):e.removeAttribute(t))
})}}
L(function(){er=this.N
})(),n.displayName=`ReactiveTextNode`,Object.defineProperties(P.prototype,{constructor:{configurable:!0,value:y(x,null).constructor},type:{configurable:!0,value:n},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),t(`__b`,function(e,t){if(ar(),typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof P&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
}}e(t)
}),t(`__r`,function(e,t){if(e(t),t.type!==x){ar();
var n
,r=t.__c
;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=function(e,t){var n
;return L(function(){n=this
},{name:t}),n.c=e,n}(function(e){return function(){var t
;nr&&((t=this.y)==null||t.call(this)),e.__$f|=1,e.setState({})
}}(r),typeof t.type==`function`?t.type.displayName||t.type.name:``))),ar(n)
}}),t(`__e`,function(e,t,n,r){ar(),e(t,n,r)
}),t(`diffed`,function(e,t){ar();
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
;l===void 0?(l=sr(n,c,u,i),a[c]=l):l.o(u,i)
}}e(t)
}),t(`unmount`,function(e,t){if(typeof t.type==`string`){var n=t.__e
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
}),t(`__k`,function(e){return en(e)}),t(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),S.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function R(e,t){return ot(function(){return F(e,t)},[])}
var cr=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function lr(){gt(function(){for(var e
;e=rr.shift();)er.call(e)
})
}
function ur(){rr.push(this)===1&&(M.requestAnimationFrame||cr)(lr)
}
var r={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,z=F(`en`)
,fr=F(null)
,pr=[`ar`,`fa`,`he`,`ur`]
,mr=`en`
,hr=[]
,gr=e=>`⁨${e}⁩`
;function _r(e,t={}){let n=F({code:`en`,texts:e})
,r=async r=>{let i=t[r]
;n.value=i?{code:r,texts:(await i()).default}:{code:`en`,texts:e}
}
;return hr.push(r),mr!==`en`&&r(mr).catch(()=>{}),(t,r={})=>{let{code:i,texts:a}=n.value
,o=a[t]??e[t]
;return function(e,t,n){return e.replace(/\{(\w+)\}/g,(e,r)=>{let i=t[r]
;return typeof i==`number`?new Intl.NumberFormat(n).format(i):i??e})}(typeof o==`object`?ei(o,i,r):String(o),r,i)}}
function ei(e,t,{count:n=0}){return e[new Intl.PluralRules(t).select(Number(n))]??e.other}
var ti=(function(){let e=typeof document<`u`&&document.createElement(`link`).relList
;return e&&e.supports&&e.supports(`modulepreload`)?`modulepreload`:`preload`})()
,ni={}
,ri={}
,ii=function(e,t,n){if(t in e)return e[t];let r=n()
;if(!r){e[t]=void 0;
return}let i=r.then(()=>{e[t]=void 0
},n=>{throw delete e[t],n})
;return e[t]=i,i}
,B=function(e,t,n){let r=Promise.resolve()
;if(t&&t.length>0){let e
,i=document.querySelector(`meta[property=csp-nonce]`)
,a=i?.nonce||i?.getAttribute(`nonce`)
;r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r
;t=function(e,t){return new URL(e,t).href}(t,n);
let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url))
,o=i.pathname.endsWith(`.css`)
;return ii(ni,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};
let t=document.getElementsByTagName(`link`)
;for(let n=t.length-1
;n>=0;n--){let r=t[n]
;e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)
}}let t=o?e.styles:e.all
,n=o?ri[i.href]:void 0
;if(!n&&t.has(i.href))return;let r=document.createElement(`link`)
;if(r.rel=o?`stylesheet`:ti,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete ri[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(ri[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)
}
;r.addEventListener(`load`,n),r.addEventListener(`error`,n)
})})}).filter(e=>e!==void 0))
}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0})
;if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}
return r.then(t=>{for(let e
 of t||[])e.status===`rejected`&&i(e.reason);
return e().catch(i)})}
,ai={ar:()=>B(()=>import(`./customer-ar.js`),[],import.meta.url),de:()=>B(()=>import(`./customer-de.js`),[],import.meta.url),es:()=>B(()=>import(`./customer-es.js`),[],import.meta.url),fr:()=>B(()=>import(`./customer-fr.js`),[],import.meta.url),it:()=>B(()=>import(`./customer-it.js`),[],import.meta.url),ja:()=>B(()=>import(`./customer-ja.js`),[],import.meta.url),nl:()=>B(()=>import(`./customer-nl.js`),[],import.meta.url),pl:()=>B(()=>import(`./customer-pl.js`),[],import.meta.url),pt:()=>B(()=>import(`./customer-pt.js`),[],import.meta.url),tr:()=>B(()=>import(`./customer-tr.js`),[],import.meta.url),zh:()=>B(()=>import(`./customer-zh.js`),[],import.meta.url)}
,oi=[`en`,...Object.keys(ai)]
,V=_r(r,ai)
,si=[`byte`,`kilobyte`,`megabyte`,`gigabyte`]
;function ci(e){let t=e<1e3?0:Math.min(3,Math.floor(Math.log2(e)/10)||1)
,n=e/1024**t
,r=t?`short`:`long`
,i={style:`unit`,unit:si[t]??`byte`,unitDisplay:r,maximumFractionDigits:+(n<10)}
;return new Intl.NumberFormat(z.value,i).format(n)}
var li={too_large:`refused.tooLong`,malformed_field:`refused.text`,session_closed:`refused.ended`,session_stopped:`refused.ended`,not_in_session:`refused.gone`,wrong_session:`refused.gone`,no_session:`refused.gone`,token_missing:`refused.gone`,token_bad:`refused.gone`,token_expired:`refused.gone`,too_fast:`refused.busy`,too_many:`refused.busy`,too_many_sessions:`refused.busy`,no_service:`refused.service`,identity_required:`refused.signIn`,identity_bad:`refused.signIn`,file_too_large:`refused.fileLarge`,files_full:`refused.fileFull`,too_many_files:`refused.fileFull`,file_type:`refused.fileType`,file_harmful:`refused.fileHarmful`,no_agent_yet:`refused.fileEarly`,files_off:`refused.files`,no_file_store:`refused.files`}
,ui=({code:e,limit:t=0})=>V(e&&li[e]||`refused.other`,{size:ci(t)})
,di=new Map
;function fi(e,t){let n=`${z.value} ${e}`
,r=di.get(n)
;if(r)return r;let i=new Intl.DateTimeFormat(z.value,t)
;return di.set(n,i),i}
var pi={hour:`numeric`,minute:`2-digit`}
,H=e=>fi(`time`,pi).format(new Date(e))
,mi=e=>fi(`full`,{dateStyle:`full`,timeStyle:`short`}).format(new Date(e))
;function hi(e,t){let n=e=>new Date(e).setHours(12,0,0,0)
;return Math.round((n(t)-n(e))/864e5)}
function gi(e,t=Date.now()){let n=hi(e,t)
;if(n===0||n===1)return function(e){let t=new Intl.RelativeTimeFormat(z.value,{numeric:`auto`}).format(e,`day`)
;return t.charAt(0).toLocaleUpperCase(z.value)+t.slice(1)}(-n);let r=new Date(e).getFullYear()===new Date(t).getFullYear()
,i={weekday:`long`,day:`numeric`,month:`long`}
;return fi(r?`day`:`year`,r?i:{...i,year:`numeric`}).format(new Date(e))}
var _i={day:86400,hour:3600,minute:60,second:1}
;function ea(e){let[t,n]=Object.entries(_i).find(([,t])=>e%t===0)??[`second`,1]
;return new Intl.NumberFormat(z.value,{style:`unit`,unit:t,unitDisplay:`long`}).format(e/n)}
var ta=e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`
;function na(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var ra=e=>na(e)>.179?`#000`:`#fff`
;function ia(e,t){let[n,r]=[na(e),na(t)].sort((e,t)=>t-e)
;return(n+.05)/(r+.05)}
var aa=[255,255,255]
,oa=[0,0,0]
,sa=(e,t,n)=>e.map((e,r)=>e+((t[r]??0)-e)*n)
;function ca(e,t){let n=na(t)>.4?oa:aa
;for(let r=0
;r<1;r+=.04){let i=sa(e,n,r)
;if(ia(i,t)>=4.6)return i}return n}
function la(e,t){let n=(function(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null})(e)
;if(!n)return null;let r=t?[31,41,44]:aa
,i=ca(n,r)
,a=ia(n,aa)>1.2&&ia(n,aa)<3
,o=a?n:ca(n,aa)
,s=ia(i,aa)>=4.5?aa:oa
;return{"--accent":ta(i),"--on-accent":ta(s),"--call":ta(o),"--on-call":ra(o),...a&&{"--fill":ta(n),"--on-fill":ra(n)},"--mine":ta(sa(n,r,.84))}}
function ua(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var da=e=>20+Math.random()*Math.min(4e3,100*2**e)
,fa=e=>new Promise(t=>setTimeout(t,e))
;function pa(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var ma=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,ha=e=>e===0||e===429||e>=500
,U=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return ha(this.status)}
}
,ga=6e5
;function _a(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var eo=class{constructor(e){this.clock=new ma,this.turn=0,this.uid=()=>ua(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?no(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(_a(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new U(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=function(e){try{return e?JSON.parse(e):null}catch{return null}}(p)
;if(f.ok)return v;throw new U(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:ga}
,a={id:this.uid(),...t().query}
;return ro(()=>r.signal?.aborted?to():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function to(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var no=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;async function ro(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof U)||!e.retryable)throw e;t(e),await fa(Math.max(e.retryAfterMs,da(n)))
}}
var io=[1e3,2e3,2e3]
;function ao(e,t=()=>{}){let n=0
;return()=>{let r
;return new Promise((i,a)=>{let o=()=>{let e=io[n]
;e&&(r=setTimeout(s,e*(1+Math.random()/4)))
}
,s=()=>{n+=1,t(),e().then(i,e=>{e instanceof U&&e.retryable||a(e)
}),o()
}
;e().then(i,a),o()
}).finally(()=>clearTimeout(r))}}
var oo=200
,so=4e3
,co=4
,lo=4
,uo=5e3
,fo=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(so,Math.max(oo,co*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>lo?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*uo?!1:(this.refilledAt=t+uo,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(so,t-e)-this.responseTime)/4)
}
}
,po={visible:1500,hidden:25e3}
,mo={after:15e3,shortest:500,spread:2500}
,ho=1
,go=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new fo(Math.random()),this.socket=null,this.standby=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=pa([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===ho&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??po.visible:po.hidden}
schedule(){clearTimeout(this.timer),this.opened&&(this.timer=setTimeout(()=>this.check(this.pingAfter),this.watchdog.dueAt(this.pingAfter)-performance.now()))
}
check(e){let t=this.watchdog.poll(e,performance.now())
;t===`ping`&&this.send({op:`ping`}),t===`lost`&&this.drop(),t===`second`&&(this.closeStandby(),this.options.network.turn+=1,this.standby=this.createSocket()),this.schedule()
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
receive(e,t){this.lastReceivedAt=Date.now(),this.watchdog.received(t,performance.now()),this.closeStandby(),this.schedule(),!t.pong&&!(`board`in t)&&(this.lastActiveAt=this.lastReceivedAt),t.resume?this.migrate(e,Date.now()+t.resume.within_ms/2):this.options.onFrame(t)
}
migrate(e,t){this.socket===e&&(this.options.busy()&&Date.now()<t?setTimeout(()=>this.migrate(e,t),20):(this.closeSocket(),this.options.network.turn+=1,this.options.onDisconnect(),this.connect()))
}
onOpen(e,t){e===this.standby&&(this.standby=null,this.closeSocket(),this.options.onDisconnect()),this.socket=e,e.onmessage=({data:t})=>this.receive(e,JSON.parse(t)),e.onclose=({code:e})=>void this.drop(e),this.attempt=0,this.lastReceivedAt=Date.now(),this.opened=!0,this.watchdog.connected(t,performance.now()),this.schedule(),this.options.onConnect()
}
closeStandby(){this.standby?.close(),this.standby=null
}
closeSocket(){clearTimeout(this.timer),this.closeStandby();
let e=this.socket
;this.socket=null,this.opened=!1,e&&(e.onopen=e.onmessage=e.onclose=null,e.close())
}
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>mo.after?mo.shortest+Math.random()*mo.spread:0}
async drop(e){let t=this.opened
,n=t&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),da(this.attempt)+this.idleDelay()))
}
}
,_o=3e3
,es=e=>`${e.seq} ${e.at} ${e.type}`
,ts=0
,ns=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===es(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,es(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??ua)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:ts=Math.max(ts+1,Date.now()*1e3),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},_o),this.sendNext()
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
;if(!a||a.state===`sent`)return this.changed();ha(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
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
,rs={send:`POST /v1/sessions/{session}/messages`,notice:`POST /v1/sessions/{session}/notices`,typing:`POST /v1/sessions/{session}/typing`,data:`POST /v1/sessions/{session}/data`,leave:`POST /v1/sessions/{session}/leave`,close:`POST /v1/sessions/{session}/close`}
,is={waitSeconds:5,timeoutMs:8e3}
,as=class{constructor(e){this.polling=!1,this.pollLoop=0,this.stopped=!1,this.wasBackground=!1;
let{thread:t,onState:n,onEnd:r}=e
;this.options=e,this.socket=new go({path:()=>(this.wasBackground=this.isBackground,`v1/sessions/${e.session}/ws?from=${t.from}${this.wasBackground?`&background=true`:``}`),token:e.token,network:e.network,onFrame:e=>this.receive(e),onConnect:()=>{this.polling=!1,t.resume(),n(`connected`),t.connected()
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
receive(e){e.typing?this.options.onTyping(e.typing):function(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}(this.options.thread,e)
}
async onLost(e){if(this.polling)return fa(3e4).then(()=>!0);if(this.options.onState(`reconnecting`),e<3||e%3!=0)return!0;try{await this.fetch(0)
}catch(e){return!this.stopIfFatal(e)}return this.stopped||this.poll(),!0}
stopIfFatal(e){return!(e instanceof U)||![401,403,404,410].includes(e.status)?!1:(this.stop(),this.options.onEnd(e.status===410?`over`:`token`),!0)}
async fetch(e){let{session:t,thread:n,token:r,network:i}=this.options
,a={from:n.seq,wait:e,limit:500,background:this.isBackground||void 0}
,o={token:r(),path:{session:t},query:a,timeoutMs:e?is.timeoutMs:void 0}
,s=()=>i.call(`GET /v1/sessions/{session}/events`,o)
,c=await(e?s:ao(s,()=>i.turn++))().catch(e=>{throw e.code===`rewound`&&n.rewind(),e})
;for(let e
 of c.events)n.accept(e)
}
async poll(){let{thread:e,onState:t}=this.options
,n=++this.pollLoop
;this.polling=!0,t(`connected`),e.connected();
for(let e=0
;this.polling&&!this.stopped&&n===this.pollLoop;){try{await this.fetch(e?0:is.waitSeconds),e=0
}catch(r){if(this.stopIfFatal(r)||n!==this.pollLoop)return;e+=1,t(`reconnecting`),await fa(da(e))
}e===0&&this.polling&&t(`connected`)
}}
async post(e,t=!1){let{session:n,thread:r,token:i}=this.options
,{op:a,...o}=e
,{id:s}=o
,{watchdog:c}=this.socket
,l=performance.now()
,u=()=>this.polling&&r.outbox.some(e=>e.frame.id===s&&e.state===`sending`)
,d=setTimeout(()=>!t&&u()&&c.spend(performance.now())&&this.post(e,!0),2*c.delay)
;try{let e=await this.options.network.request(rs[a]??``,{token:i(),path:{session:n},body:o})
;c.measure(l,performance.now()),t&&u()&&this.poll(),s&&r.acknowledge({...e,id:s})
}catch(e){if(!s||t||!(e instanceof U))return;let{status:n,code:i,message:a,retryAfterMs:o}=e
;r.reject({...e.details,id:s,status:n,code:i,detail:a,retry_ms:o})
}finally{clearTimeout(d)
}}
}
,os=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
;function ss(e){let t=new Map(e.map(e=>[e.seq,e]))
;for(let n
 of e){let e=n.type===`message_edited`&&t.get(n.of)
;e&&e.type===`message`&&t.set(n.of,{...e,text:n.text}),n.type===`message_deleted`&&(t.delete(n.seq),t.set(n.of,{...n,seq:n.of,at:t.get(n.of)?.at??n.at}))
}return[...t.values()].sort((e,t)=>e.seq-t.seq)}
var cs=3e3
,ls=6e4
,us=50
,ds=({reply:e,async:t})=>!!(e?.deferred||e?.parked||t&&e?.opens_at)
,fs=class{constructor(e,t){this.isQueued=!1,this.status=null,this.generation=0,this.load=e,this.onChange=t
}
follow(e){if(e.type===`joined`&&e.party.role===`agent`)return this.over();e.type===`queued`&&(this.isQueued=!0);
let t=e.type===`data`?Object.keys(e.set??{}):[]
,n=this.status?.reply
,r=e.type===`message`&&(n?.needs_message||this.isQueued&&n?.deferred)
;(t.includes(`system.deferred`)||t.includes(`customer.email`)||r||e.type===`queued`||e.type===`left`)&&this.schedule(us)
}
over(){this.cancel(),this.isQueued=!1,this.status=null
}
cancel(){this.generation+=1,clearTimeout(this.timer)
}
schedule(e){this.cancel(),this.timer=setTimeout(()=>void this.read(),e)
}
async read(){let{generation:e}=this
,t=await this.load().catch(()=>null)
;if(e!==this.generation||(t&&t.state!==`online`?this.over():t&&(this.status=t),this.onChange(),e!==this.generation))return;let n=t&&ds(t)
;(!t||n||this.isQueued)&&this.schedule((n?ls:cs)+Math.random()*1e3)
}
}
,ps=30
,ms=8e3
,hs=class{constructor(e){this.ownParties=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new ns({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.ownParties.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.ownParties.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),ms))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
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
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&((e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``))(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),os(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.ownParties.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.ownParties.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=ps?this.flush():this.flushTimer=setTimeout(()=>this.flush(),ps-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,gs=(e,t)=>e.by!==t&&(os(e)||e.type===`notice`&&e.kind===`url`)
;function _s(e,t,n,r){let i=t.find(e=>e.type===`closed`)
,a=[]
;for(let o
 of t){let t=o.type===`left`&&o.party===n&&o.reason===`own`
,s=(r.get(o.by??0)?.role??`flow`)===`flow`
,c=i&&s&&o.at>=i.at
;t||o.by===n&&(os(o)||o===i)?a=[]:o.seq>e&&gs(o,n)&&!c&&a.push(o)
}return a}
var ec=36e5
,tc=24*ec
,nc=300
,rc=2e3
,ic=6e4
;function ac(e,t){return e.add(t),()=>void e.delete(t)}
var oc=class{constructor(e,t){this.listeners=new Set,this.eventListeners=new Set,this.connectionState=`connecting`,this.ended=``,this.step=``,this.questionSeq=0,this.eventCount=-1,this.isStopped=!1,this.settledSeq=0,this.lateReceiptSeq=0,this.deviceRequests=Promise.resolve(),this.getSnapshot=()=>this.state,this.subscribe=e=>ac(this.listeners,e),this.publish=()=>{let{transcript:e,ended:t,step:n}=this
,{status:r,isQueued:i}=this.queue
,a=this.eventCount===e.eventList.length?this.state.events:ss(e.eventList)
,o=a.find(e=>e.seq===this.questionSeq)
;this.eventCount=e.eventList.length,this.state={events:a,parties:e.partyMap,outbox:e.thread.outbox.map(e=>({...e})),typists:e.typingMap,answers:e.answerMap,read:e.readUpTo,unread:this.findUnread(a),queue:i?{...r?.queue}:null,status:r,question:o?.type===`message`&&(n||!t)?o:null,step:n,connection:t||this.isStopped?`ended`:this.connectionState,ended:t,storageFailed:this.client.store.hasFailed},sc(this.listeners,void 0)
};
let{session:n,party:r}=t
,{network:i,store:a}=e
;this.session=n,this.party=r,this.client=e,this.visit=t,this.queue=new fs(()=>e.call(`GET /v1/sessions/{session}`,this.access),this.publish),this.transcript=new hs({session:n,store:a,uid:i.uid,isMe:e=>e.party===r,transmit:e=>this.connection.transmit(e),reconnect:()=>this.connection.reconnect(),probe:()=>this.connection.probe(),onEvent:e=>this.apply(e),onChange:this.publish}),this.connection=new as({session:n,network:i,token:()=>t.token,thread:this.transcript.thread,onTyping:e=>this.transcript.setTyping(e),onState:e=>{this.connectionState=e,e===`connected`&&this.settle(),this.publish()
},onEnd:e=>{this.step=``,this.ended||=e,e===`over`&&this.transcript.thread.end(),this.stop(),e===`over`&&this.pollReceipts(rc)
}}),a.onFailure=this.publish,this.connection.start(),this.renewalTimer=setInterval(()=>this.renewToken(),ec),this.renewToken()
}
onEvent(e){return ac(this.eventListeners,e)}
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
,{url:n}=await ro(()=>this.client.call(`GET /v1/sessions/{session}/files/{seq}`,t))
;return this.client.network.url(n)}
typing(e,t){this.transcript.thread.live&&this.connection.transmit({op:`typing`,on:e,...e?{preview:t}:{}})
}
markRead(){let{thread:e,eventList:t}=this.transcript
,n=t.filter(e=>gs(e,this.party)).pop()?.seq??0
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
,a=()=>ro(async()=>{e&&i()&&await this.client.call(`PUT /v1/sessions/{session}/push/{device}`,{...n,body:e}),e&&i()||await r()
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
stop(){this.isStopped=!0,clearInterval(this.renewalTimer),clearTimeout(this.receiptTimer),this.receiptTimer=void 0,this.connection.stop(),this.queue.over(),this.publish()
}
clear(){this.ended=`reset`,this.visit.token=this.step=``,this.transcript.dispose(),this.transcript.thread.outbox=[],this.transcript.clear()
}
apply(e){this.transcript.eventList.length===1&&(this.ended=this.step=``,this.settledSeq=0),this.settle(),e.type===`flow`&&(this.step=e.state===`begun`?e.step:``),(e.type===`closed`||e.type===`left`&&e.party===this.party)&&(this.ended=`over`),e.type===`message`&&e.content&&!/link|media/.test(e.content.type)&&(this.questionSeq=e.seq),e.type===`message`&&e.by===this.party&&(this.questionSeq=0),this.ended||this.isStopped?this.queue.over():this.queue.follow(e),e.type===`joined`&&this.publish(),sc(this.eventListeners,e)
}
settle(){clearTimeout(this.settleTimer),this.settleTimer=setTimeout(()=>{let{seq:e,shown:t}=this.transcript.thread
;this.settledSeq=e,t<=e&&this.sendReceipt(t),this.recount()
},nc)
}
sendReceipt(e){let{transcript:t,party:n}=this
;if(this.ended||t.sendReceipt(e),this.ended!==`over`)return;let[r]=_s(Math.max(this.lateReceiptSeq,t.storedRead),ss(t.eventList),n,t.partyMap)
;if(!r||r.seq>e)return;this.lateReceiptSeq=e;
let i={...this.access,body:{id:`read-${e}`,kind:`read`,seq:e},keepalive:!0}
;this.client.call(`POST /v1/sessions/{session}/notices`,i).catch(()=>this.lateReceiptSeq=0)
}
pollReceipts(e){this.receiptTimer=setTimeout(async()=>{this.state.unread.length&&(globalThis.document?.hidden||await this.connection.fetch(0).catch(()=>{}),this.receiptTimer&&this.pollReceipts(Math.min(1.2*e,ic)))
},e),Object(this.receiptTimer).unref?.()
}
findUnread(e){let{markedRead:t,thread:n,partyMap:r}=this.transcript
,i=_s(Math.max(t,n.shown),e,this.party,r).filter(({seq:e})=>e<=this.settledSeq)
,a=this.state?.unread
;return a?.length===i.length&&i.every((e,t)=>e===a[t])?a:i}
async renewToken(){let{issued:e=0,expires_at:t}=this.visit
;if(Date.now()<Math.min(e+tc,Date.parse(t)-tc))return;let n=await this.client.call(`POST /v1/sessions/{session}/token`,this.access).catch(()=>null)
;n&&this.visit.token&&this.client.update(this.visit,{...n,issued:Date.now()})
}
}
;function sc(e,t){for(let n
 of e)queueMicrotask(()=>e.has(n)&&n(t))
}
var cc=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,lc=class{constructor(e,t){this.area=(function(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}})(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||cc(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{cc(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&cc(r,e,n.getItem(e))).catch(this.fail))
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
;function uc(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var dc=3e3
,fc=`unknown`
,pc=new WeakMap
,mc=new Set
,hc=e=>e?uc(e):``
,gc=class{constructor(e){this.generation=0,this.options=e,this.network=new eo(e),this.call=this.network.call,this.clock=this.network.clock;
let{storage:t}=e
,n=t&&pc.get(t)
;n?.hasFailed||n?.reload(),this.store=n??new lc(t??`localStorage`,`holdfast.`),t&&this.store.settled&&pc.set(t,this.store),this.name=e.name??e.service,this.key=`visit.${this.name}`
}
visits(){return new Map(this.store.keys(`visit.`).map(e=>[e.slice(6),this.store.get(e)]))}
async owner(){await this.store.settled;
let e=this.stored
;if(!e||(e.subject??fc)!==fc)return e?.subject??``;let t=hc(e.identity)
;if(e.session){let n={token:e.token,path:{session:e.session}}
;t=(await ro(()=>this.call(`GET /v1/sessions/{session}`,n)).catch(()=>null))?.identity_hash??fc
}return this.stored?.key===e.key&&this.store.set(this.key,{...this.stored,subject:t}),t}
service(e){return ro(()=>this.call(`GET /v1/services/{service}`,{path:{service:this.options.service},query:{language:e}}))}
async start(e={}){let t=await this.identify()
;if(this.creation)throw Error(`Holdfast: start is in progress`);this.forget();
let n={...e,key:this.network.uid(),identity:t,subject:hc(t)}
;return this.store.set(this.key,n),this.create(n)}
async resume({preferStored:e=!1,anyOwner:t=!1,session:n=``}={}){let r=await this.identify()
,{service:i}=this.options
,[a,o]=[this.stored,hc(r)]
;if(this.unregisterDevices(),a&&a.subject!==``&&!r&&!t)return this.stop(),null;if(a&&!(e=>!!e?.session)(a))return this.create(a);if(r&&(!a||Date.parse(a.expires_at)<Date.now())){let e=await this.retry(async e=>(e&&(r=await this.refreshIdentity(o)??r),this.call(`POST /v1/sessions/current`,{body:{service:i,identity:r??``,...n&&{session:n}}})))
;if(this.stored?.key!==a?.key)return this.resume();if(e)return this.open({key:this.network.uid(),...a,subject:o},e)}else if(r&&a&&!e){let e=this.watch()
,t=await this.findSuccessor(a,r).catch(()=>null)
;e()||to();
let n=this.store.keys(`session.${a.session}.out.`).map(e=>this.store.get(e))
,i=t?.session!==a.session&&n.some(e=>e?.frame?.text)
;if(t&&!i&&this.stored?.token===a.token)return this.open({...a,subject:o},t);if(JSON.stringify(this.stored)!==JSON.stringify(a))return this.resume({preferStored:!0})}return a&&this.open({...a,subject:o||a.subject})}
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
 of mc)e();
this.unregisterDevices(),await t.settled
}
stop(){this.generation+=1,this.current?.stop(),this.stopListening?.(),this.current=this.creation=void 0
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
let[r,i]=[new oc(this,n),this.watch()]
,a=()=>{if(i())return r.recount();this.forget(n),r.clear()
}
,o=pa([`storage`,`pageshow`],a)
;return mc.add(a),this.stopListening=()=>mc.delete(a)&&o(),this.current=r,r}
async retry(e){let t=this.watch()
,n=0
,r=await ro(ao(async()=>t()?e(n++>0):to(),()=>this.network.turn++),this.options.onRetry)
;return t()?r:to()}
watch(){let e=()=>`${this.generation} ${this.store.get(`reset.all`)} ${this.store.get(`reset.${this.key}`)}`
,t=e()
;return()=>e()===t}
async identify(){let{generation:e}=this
;await this.store.settled;
let t=this.watch()
,n=await this.options.identity?.()||void 0
;e===this.generation&&t()||to();
let{stored:r}=this
;return n&&r&&r.subject!==``&&r.subject!==hc(n)&&await this.reset([...this.visits()].flatMap(([e,t])=>t?.subject===r.subject?e:[])),n}
async findSuccessor({session:e,token:t,party:n},r){let i=dc
,a=await this.call(`GET /v1/sessions/{session}`,{token:t,path:{session:e},timeoutMs:i}).then(({state:e,parties:t})=>e===`online`&&t.some(e=>e.party===n),e=>e.retryable)
,o={service:this.options.service,identity:r}
;return a?null:this.call(`POST /v1/sessions/current`,{body:o,timeoutMs:i})}
async refreshIdentity(e){try{let t=e&&await this.options.identity?.()
;return t&&hc(t)===e?t:void 0}catch{throw new U(0)}}
create(e){let{key:t,subject:n,contact:r,invitation:i,text:a}=e
,{generation:o}=this
;return this.creation??=this.retry(async()=>(await this.store.settled,function(e,t,n){let{key:r,contact:i,data:a,invitation:o,resume:s,continues:c,invited:l=``}=t
;if(s)return e(`POST /v1/sessions/{session}/resume`,{path:{session:l},body:{token:s}});let[u,d,f]=[t.nick,t.text,t.identity].map(e=>e||void 0)
,p={"Idempotency-Key":r}
;return c&&d?e(`POST /v1/sessions/{session}/continue`,{path:{session:l},token:c,header:p,body:{text:d}}):o?e(`POST /v1/sessions/{session}/join`,{path:{session:l},header:p,body:{invitation:o,nick:u}}):e(`POST /v1/sessions`,{header:p,body:{service:n,nick:u,text:d,contact:i,data:a,identity:f}})}(this.call,{...e,identity:await this.refreshIdentity(n)??e.identity},this.options.service))).then(e=>{this.creation=void 0;
let o=this.open({key:t,subject:n,email:r?.email},e)
;return i&&a&&o.send(a),o},t=>{throw o===this.generation&&this.forget(e),t}),this.creation}
unregisterDevices(){for(let e
 of this.store.keys(`unregister.`)){let t=()=>this.store.remove(e)
,n={...this.store.get(e),keepalive:!0}
;ro(()=>this.network.request(`DELETE /v1/sessions/{session}/push/{device}`,n)).then(t,t)
}}
}
,_c=new lc(`localStorage`,`holdfast.`)
;function el(e){_c.get(`hasWidget`)||_c.remove(e)
}
var tl=new URLSearchParams(location.search)
,nl=function(){let e=new URLSearchParams(location.hash.slice(1))
,t=e.get(`session`)??``
,n=[`invitation`,`resume`,`unsubscribe`,`rate`].find(t=>e.has(t))
,r=n?`link.invited.${t}/${n}`:history.state?.link
;if(!r)return e;if(window.addEventListener(`pageshow`,({persisted:e})=>{e&&el(r),e&&!_c.get(r)&&(document.body.replaceChildren(),location.reload())
}),n)return _c.set(r,`${e}`),history.replaceState({link:r},``,`${location.pathname}${location.search}#${new URLSearchParams({session:t})}`),e;let[i]=performance.getEntriesByType(`navigation`)
;return i?.type!==`reload`&&el(r),new URLSearchParams(_c.get(r)??``)}()
,rl=nl.get(`invitation`)
,il=nl.get(`session`)
;function al(e,t=nl.get(`session`)){let n=nl.get(e)
;return t&&n?{session:t,token:n}:null}
var W={service:tl.get(`service`)?.trim()||`support`,title:tl.get(`title`)??``,language:tl.get(`language`)??``,accent:tl.get(`accent`)??``,theme:tl.get(`theme`)??``,invited:rl&&il?{invitation:rl,session:il}:null,resume:al(`resume`),previous:al(`previous`,nl.get(`reopens`)),unsubscribe:al(`unsubscribe`),rate:al(`rate`),score:Number(nl.get(`score`)),notify:nl.has(`notify`)}
,ol=[W.language.replace(`_`,`-`),...navigator.languages].filter(Boolean)
,sl=window.parent!==window
,cl=sl?void 0:window.HoldfastHost
,ll=sl||!!cl
,ul=Symbol.for(`pv`)
,dl=0
;function G(e,t,n,r,i,a){t||={};
var o
,s
,c=t
;if(`ref`in c&&typeof e!=`function`)for(s in c={},t)s==`ref`?o=t[s]:c[s]=t[s];
var l={type:e,props:c,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ul,__v:--dl,__i:-1,__u:0}
;return(i||a)&&(l.__source=i,l.__self=a),M.vnode&&M.vnode(l),l}
var K=e=>({size:t,mirror:n,class:r})=>G(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,fl=K(()=>G(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,pl=K(()=>G(x,{children:[G(`circle`,{cx:`7`,cy:`7`,r:`4.5`}),G(`path`,{d:`M10.4 10.4 14 14`})]}))
,ml=K(()=>G(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,hl=K(()=>G(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,gl=K(()=>G(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,_l=K(()=>G(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,eu=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,tu=K(()=>G(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,nu=K(()=>G(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,ru=K(()=>G(x,{children:[G(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),G(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,iu=K(()=>G(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,au=K(()=>G(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,ou=K(()=>G(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,su=K(()=>G(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,cu=K(()=>G(x,{children:[G(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),G(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,lu=K(()=>G(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,uu=K(()=>G(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,du=K(()=>G(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
;function q({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return G(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&G(r,{}),a]})}
function fu({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=function(){for(var e=it(11)
,t=D.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return G(`div`,{class:`labelled`,children:[G(`label`,{class:`label`,for:u,children:[e,` `,t&&G(`span`,{class:`soft`,children:t})]}),i?G(`select`,{...f,...c,children:[a!==void 0&&G(`option`,{value:``,children:a}),i.map(e=>G(`option`,{value:e.value,children:e.label},e.value))]}):r?G(`textarea`,{rows:r,dir:`auto`,...f,...c}):G(`input`,{dir:`auto`,...f,...c}),n&&G(`p`,{class:`trouble`,id:d,children:n})]})}
function pu({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return G(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?G(n,{}):i})}
var mu=1e3
,hu=5e3
,gu=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),hu),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+mu-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,_u=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ed(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=j(null)
,l=j(r)
;l.current=r;
let u=ot(()=>new gu((e,t)=>l.current?.(e,t)),[])
,d=t.value
;at(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),_u||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d,!e.box]),A(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let r=(c.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),u.stop(),n(r),c.current?.focus())
}
,p=e=>{i?.(e)||e.key!==`Enter`||e.shiftKey||e.isComposing||e.keyCode===229||(e.preventDefault(),f())
}
;return G(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,e.box?.(p,e=>u.typed(e))??G(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??V(`write.label`),placeholder:e.hint??V(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:p}),o??G(q,{type:`submit`,primary:!0,iconLabel:V(`write.send`),icon:su,class:`send`})]})}
var td=new Map
,nd=new lc(`sessionStorage`,`holdfast.tab.`)
;function rd(e,t){let n=e.prefix+t
,r=td.get(n)
;if(r)return r;let i=F(nd.get(n)??e.get(t)??``)
;return L(()=>{nd.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),td.set(n,i),i}
var id=(e,t)=>e.keys(``).some(n=>t(e.prefix+n))||nd.keys(``).some(e=>t(e)&&nd.get(e))
;function ad(e){for(let[t,n]
of td)e(t)&&(n.value=``);
for(let t
 of nd.keys(``).filter(e))nd.remove(t)
}
function od(e){return e.type===`message`?ld(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var sd={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,cd=({kind:e})=>sd[e]??!0
;function ld({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var ud=({at:e,sent_at:t})=>t&&t<e?t:e
;function dd({model:e,small:t=!1,onFiles:n}){let r=e?.files
,i=j(null)
,a=!e||!!r?.limits.value?.allowed
,o=j(n)
;return o.current=n,A(()=>void r?.loadLimits(),[r]),A(()=>{let e=i.current?.closest(`section, dialog`)
;return e?function(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=fd(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=fd(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}(e,o):void 0},[r,a]),a?G(x,{children:[G(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(fd(e)),e.value=``
}}),G(q,{bare:!0,small:t,class:`attach`,iconLabel:V(`file.send`),icon:nu,onClick:()=>i.current?.click()})]}):null}
var fd=e=>[...e?.files??[]]
;function pd({files:e,onRemove:t}){return G(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>G(`span`,{class:`chip`,children:[G(`bdi`,{class:`cut`,children:e.name}),ci(e.size),G(q,{bare:!0,small:!0,icon:au,iconLabel:V(`file.cancel`,{file:gr(e.name)}),onClick:()=>t(n)})]},n))})}
var md=[410,413,415,422]
;function hd({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?G(`div`,{class:`pending files`,role:`group`,"aria-label":V(`file.pending`),children:n.uploads.value.map(n=>G(gd,{upload:n,model:e,explain:t},n.id))}):null}
function gd({upload:{id:e,file:t,sentBytes:n,audience:r,error:i},model:a,explain:o=ui}){let s=gr(t.name)
,c=()=>a.files?.cancel(e)
;return G(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[G(`div`,{class:`what file`,children:[G(lu,{size:`large`}),G(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&G(q,{bare:!0,small:!0,class:`drop`,iconLabel:V(`file.cancel`,{file:s}),icon:au,onClick:c}),!i&&G(`progress`,{max:t.size||1,value:n,"aria-label":V(`file.progress`,{file:s})})]}),i?G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:o(i)}),!md.includes(i.status??0)&&G(q,{onClick:()=>a.files?.retry(e),children:V(`file.again`)}),G(q,{bare:!0,onClick:c,children:V(`talk.throwAway`)})]}):G(`span`,{class:`at`,children:t.size>0&&V(`file.sent`,{sent:ci(n),all:ci(t.size)})})]})}
function _d({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ef(e,{picked:t=[],values:n={}}){let r=_d(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
function tf(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function nf(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
var rf=import.meta.url
,af=new URL(`..`,rf)
,of=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,sf=String.raw`\p{sc=Latin}\d`
,cf=`[${sf}-]{1,63}`
,lf=String.raw`[${sf}][${sf}._%+'-]{0,63}@(?:${cf}\.){1,8}\p{sc=Latin}{2,24}`
,uf=RegExp(`(${of})|${lf}`,`giu`)
,df=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,ff=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${df}`,`iu`)
,pf=200
,mf={")":`(`,"]":`[`,"}":`{`}
;function hf(e){let t=ff.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):mf[r]&&i.pop()?.bracket!==mf[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function gf(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var _f=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,ep=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,tp=e=>new URL(gf(e)??`about:blank`).hostname.replace(/^www\./,``)
;function np(e){let t=[]
,n=0
;uf.lastIndex=0;
for(let r=0
;r<pf;r+=1){let r=uf.exec(e)
;if(!r)break;let i=r[1]?hf(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:gf(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,uf.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var rp=F(null)
,ip=8
,ap
;async function op(){for(let e=0
;e<ip&&!rp.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,af).href
;try{rp.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}ap=void 0
}
function sp(){return rp.peek()?Promise.resolve():ap??=op()}
function cp({href:e,dir:t,children:n}){return G(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function lp({text:e}){return G(x,{children:ot(()=>np(e),[e]).map((e,t)=>typeof e==`string`?e:G(cp,{href:e.href,dir:`ltr`,children:e.text},t))})}
function up(e,t=!1){if(typeof e==`string`)return t?e:G(lp,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?gf(e.href??``):null
;if(n===`hr`)return G(`hr`,{});if(a&&function(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(lf,`gu`))?.some(e=>e!==o))return!0;let s=tp(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&np(a).some(e=>typeof e!=`string`&&tp(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(_f)??[]).some(e=>!ep.test(e)&&!`.${s}`.endsWith(`.${tp(`https://${e}`)}`))}(fp(e),a)){let t=G(cp,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[fp(e),` (`,t,`)`]}let o=r.map(e=>up(e,t||a!==null))
;return a?G(cp,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===fp(e)?o:[o,` (${e.href})`]:y(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function dp({text:e,markdown:t}){let n=t?rp.value?.parse:void 0
;return G(`div`,{class:`text`,dir:`auto`,children:ot(()=>n?.(e)?.map(e=>up(e))??G(lp,{text:e}),[e,n])})}
var fp=e=>typeof e==`string`?e:e.children.map(fp).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,pp=e=>rp.value?.parse(e)?.map(fp).join(``).trim()??e
;function mp({model:e,onEdit:t,explain:n=ui,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return G(`div`,{class:`pending`,id:a,role:`group`,"aria-label":V(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return G(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[G(`div`,{class:`what`,...s?{tabIndex:0}:{},children:G(`p`,{class:`text`,dir:`auto`,children:G(lp,{text:a.frame.content?tf(o,a.frame.content):o})})}),s?G(hp,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):G(`span`,{class:`at state`,children:[G(eu,{size:`small`}),V(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function hp({entry:e,reason:t,model:n,onEdit:r}){return G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:t}),e.frame.text!==void 0&&G(q,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:V(`talk.takeBack`)}),G(q,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:V(`talk.throwAway`)})]})}
var gp={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function _p(e){return gr(e?.nick||V(`talk.someone`))}
var em=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:V(e,{name:_p(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return V(`talk.retracted`);case`closed`:return V(gp[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?V(`talk.renamed`,{name:gr(e.nick)}):e.kind===`file`?V(`talk.file`,{name:_p(t.party(e.by)),file:gr(e.name)}):(e.kind,null);default:return e.type,null}}
;function tm({model:e}){return G(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return G(`div`,{class:`message theirs last ${r?.role??``}`,children:[G(pu,{name:r?.nick??``,highlighted:r?.role!==`customer`}),G(`div`,{class:`what`,children:[G(`div`,{class:n?`author`:`unseen`,children:V(`talk.typing`,{name:_p(r)})}),n?G(`span`,{class:`preview`,dir:`auto`,children:n}):G(`span`,{class:`dots`,"aria-hidden":`true`,children:[G(`i`,{}),G(`i`,{}),G(`i`,{})]})]})]},t)})})}
function nm({label:e,by:t,model:n}){return e?G(`p`,{class:`author`,children:e}):G(`span`,{class:`unseen`,children:[n.isMine(t)?V(`talk.you`):_p(n.parties.value.get(t??0)),`: `]})}
function rm({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=nf(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>G(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&G(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?G(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&om(()=>n({picked:t}))(e)
},children:[c(e=>G(`label`,{class:`reply`,children:[G(`input`,{type:`checkbox`,name:`picked`,value:e.id}),G(im,{item:e})]},e.id)),G(q,{type:`submit`,primary:!0,children:o||V(`write.send`)})]}):G(`div`,{class:`rich`,children:c(e=>G(`button`,{type:`button`,class:`reply`,onClick:om(()=>n({picked:[e.id??``]})),children:[G(im,{item:e}),G(tu,{mirror:!0})]},e.id))}):G(x,{children:c(e=>G(am,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var im=({item:{title:e,text:t}})=>G(`span`,{class:`grow`,dir:`auto`,children:[G(`b`,{children:e}),t&&G(`span`,{class:`soft`,children:t})]})
;function am({item:e,isPicked:t}){return G(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&G(hl,{size:`small`}),e.title]})}
var om=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function sm({content:e,pictures:t}){return G(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>G(`div`,{class:`slide`,children:[t&&G(dm,{url:i??(e.type===`media`?a:void 0)}),a?G(um,{url:a,title:n||lm(a)}):G(cm,{title:n,file:o}),r&&G(`span`,{class:`soft`,dir:`auto`,children:G(lp,{text:r})})]},s))})}
var cm=({title:e,file:t})=>G(`span`,{class:`row`,"data-file":t,children:[G(lu,{}),G(`b`,{dir:`auto`,children:e})]})
,lm=e=>{let t=gf(e)
;return t?new URL(t).host:e}
;function um({url:e,title:t}){return/^https:\/\//i.test(e)?G(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[G(ru,{size:`small`}),G(`span`,{class:`grow`,dir:`auto`,children:t}),G(tu,{mirror:!0})]}):G(`span`,{dir:`auto`,children:t})}
function dm({url:e}){return!e||!/^https:\/\//i.test(e)?null:G(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var fm={email:`email`,phone:`tel`,date:`date`}
,pm={email:`email`,phone:`tel`}
,mm=({at:e=``,minutes:t})=>t?`${H(e)} – ${H(Date.parse(e)+t*6e4)}`:H(e)
,hm={quick_replies:rm,list:rm,time:function({content:e,given:t,pick:n}){return G(`div`,{class:`rich`,children:nf(e.items,({at:e=``})=>gi(e)).map(([e,r])=>G(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[G(`b`,{class:`section`,children:e}),r.map(e=>n?G(`button`,{type:`button`,class:`reply`,title:mi(e.at??``),onClick:om(()=>n({picked:[e.id??``]})),children:mm(e)},e.id):G(am,{item:{title:mm(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return G(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>G(`li`,{class:`slide`,children:[r&&G(dm,{url:a}),G(`b`,{dir:`auto`,children:e}),i&&G(`span`,{class:`soft`,dir:`auto`,children:G(lp,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?G(um,{url:i,title:r},r):n?G(`button`,{type:`button`,class:`reply`,onClick:om(()=>n({picked:[e]})),children:r},e):G(am,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?G(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&om(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>G(fu,{name:e,label:t,hint:n??(i?void 0:V(`form.optional`)),required:i,type:fm[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:pm[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:V(`form.choose`)},e)),G(q,{type:`submit`,primary:!0,children:i||V(`write.send`)})]}):G(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>G(`div`,{children:[G(`dt`,{dir:`auto`,children:n}),G(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:sm,media:sm}
;function gm({content:e,given:t,pick:n,pictures:r=!1}){let i=hm[e.type]
;return i?G(i,{content:e,given:t,pick:n,pictures:r}):null}
function _m({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return G(gm,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:G(gm,{content:r,given:o,pick:s?void 0:e=>n(ef(r,e),{to:i,...e}),pictures:!0})}
var eh=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
,th=`↩ `
,nh=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function rh({text:e}){let t=e=>G(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>G(`td`,{children:G(lp,{text:e})},t))})
;return G(`div`,{class:`text`,dir:`auto`,children:e.split(nh).map((e,n)=>n%2==1&&/\S\t/.test(e)?G(`table`,{children:G(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):G(lp,{text:e},n))})}
function ih({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=a?a.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?function(e){let t=e.split(`

`)
,n=[]
;for(;eh.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}(l):[l,``]
;return G(x,{children:[c&&!s?G(rh,{text:l}):G(dp,{text:d,markdown:s}),((i=f)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(th)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>G(`div`,{class:`forwarded`,children:[G(dp,{text:e,markdown:!1}),t.text&&G(dp,{...t})]},n)),a&&G(`p`,{class:`original`,children:n(a.until)})]})}
var ah=({at:e})=>G(`time`,{dateTime:e,title:mi(e),children:H(e)})
;function oh({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return G(ch,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&G(_m,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
;return G(`div`,{class:`message ${s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?G(pu,{name:l?.nick??``,highlighted:!f,...f?{icon:cu}:{}}):G(`span`,{class:`face none`})),G(`div`,{class:`what`,children:[G(nm,{label:i,by:o.by,model:t}),G(ih,{event:o,model:t,original:a,shown:u?tf(o.text,u):ld(o)}),!n&&d]}),n&&d,G(`span`,{class:`at`,children:[s&&G(sh,{seq:o.seq,model:t}),G(ah,{at:ud(o)})]})]})}
function sh({seq:e,model:t}){let n=t.read.value>=e
;return G(x,{children:[G(n?_l:hl,{size:`small`}),G(`span`,{class:`mark`,children:V(n?`talk.read`:`talk.sent`)})]})}
function ch({event:e,to:t,...n}){return G(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[G(gl,{}),G(`div`,{class:`what`,children:[G(`b`,{children:t}),G(ih,{event:e,...n})]}),G(`span`,{class:`at`,children:G(ah,{at:ud(e)})})]})}
function lh({event:e,model:t}){let{url:n}=e
;return G(`p`,{class:`event`,"data-seq":e.seq,children:[V(`talk.shared`,{name:t.isMine(e.by)?V(`talk.you`):_p(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?G(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):G(`span`,{dir:`auto`,children:n})]})}
var uh=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function dh({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:s,bytes:c,mime:l,seq:u,by:d,at:f}=e
,p=t.isMine(d)
,m=R(!1)
,h=()=>t.files?.link(u,!0).then(({url:e})=>{m.value=!1,location.assign(`${e}?download=1`)
},()=>m.value=!0)
,g=uh.includes(l)&&!!t.files&&!m.value
;return G(`div`,{class:`message shared last ${r?`whisper`:p?`mine`:`theirs ${t.party(d)?.role??``}`}`,"data-seq":u,"data-id":e.id,children:[r&&G(gl,{}),!r&&!p&&G(pu,{name:t.party(d)?.nick??``,highlighted:!0}),G(`div`,{class:`what ${g&&!n?`picture`:`file`}`,children:[r?G(`b`,{children:r}):G(nm,{label:i,by:d,model:t}),n?G(`p`,{class:`soft`,children:V(`file.gone`,{file:gr(s)})}):g?G(fh,{seq:u,name:s,model:t,onError:()=>m.value=!0}):G(`button`,{type:`button`,class:`open`,onClick:h,disabled:!t.files,children:[G(lu,{size:`large`}),G(`span`,{class:`cut`,dir:`auto`,children:s}),G(`span`,{class:`soft`,children:ci(c)}),t.files&&G(iu,{}),t.files&&G(`span`,{class:`unseen`,children:V(`file.save`)})]}),o,m.value&&!n&&G(`p`,{class:`trouble`,children:V(`file.trouble`)})]}),G(`span`,{class:`at`,children:[p&&!r&&!n&&G(sh,{seq:u,model:t}),G(`time`,{dateTime:f,title:mi(f),children:H(f)}),!n&&t.files?.through===``&&(p||a)&&G(ph,{seq:u,name:s,model:t})]})]})}
function fh({seq:e,name:t,model:n,onError:r}){let i=R(``)
,a=R(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;A(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return G(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":V(`file.open`,{file:gr(t)}),children:G(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function ph({seq:e,name:t,model:n}){let r=R(!1)
,i=()=>r.value=!1
;return G(x,{children:[G(q,{bare:!0,small:!0,iconLabel:V(`file.options`,{file:gr(t)}),icon:ml,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&G(q,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:V(`file.sure`)})]})}
var mh=F(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(mh.value).getDate()&&(mh.value=Date.now())
},3e4);
function hh({at:e}){return G(`p`,{class:`day`,children:gi(e,mh.value)})}
var gh=e=>`e${e.seq}`
;function _h(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=eg(s,t,n,a)
;e&&(o&&hi(ud(o),ud(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:ud(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),tg(i.at(-1),e),i.push(e),o=s)
}return i}
function eg(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:gh(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:gh(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:gh(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:gh(e),event:e,text:i}}
function tg(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var ng=120
,rg=80
;function ig({model:e,events:t=e.events,Row:n=ag,fold:r=e=>e,maxScrollTop:i,describe:a=em,whisper:o,author:s,original:c,customer:l,unread:u,extraRows:d=0,id:f,before:p,children:m}){let h=j(null)
,g=j(!0)
,_=j(0)
,v=j(0)
,y=R(ng)
,b=ot(()=>I(()=>(e.parties.value,r(_h(t.value,{model:e,describe:t=>a(t,e),unread:u})))),[e,t,a,u])
,x=ot(()=>I(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=b.value.slice(-y.value-d)
,ee=S.length<b.value.length
,C=()=>{let{current:e}=h
;e&&g.current&&!d&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,w=()=>{let{current:e}=h
;e&&ee&&(v.current=e.scrollHeight-e.scrollTop,y.value+=ng)
}
;return at(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),at(()=>{x&&(g.current=!0)
},[x]),at(C),at(()=>void sp(),[]),A(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(C)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),G(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<rg
;g.current=n||g.current&&!t,e.scrollTop<rg?w():g.current&&y.value>ng&&(y.value=ng)
},tabIndex:0,role:`group`,"aria-label":V(`talk.messages`),children:G(`div`,{class:s?`flow authored`:`flow`,children:[ee&&G(`button`,{type:`button`,class:`button bare earlier`,onClick:w,children:V(`talk.earlier`)}),!ee&&p,G(`div`,{class:`log`,id:f,role:`log`,"aria-label":V(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>G(n,{row:t,model:e,whisper:o,author:s,original:c,customer:l},t.key))}),m]})})}
function ag({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return G(hh,{at:e.at});case`new`:return G(`p`,{class:`fresh`,children:V(`talk.new`)});case`line`:return G(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return G(lh,{event:e.event,model:t});case`file`:return G(dh,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return G(oh,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var og={"home.search":`Search for an answer`,"home.write":`Send us a message`,"home.earlier":`Your conversations`,"home.chat":`Conversation`,"home.open":`Open`,"home.articles":`Articles`,"home.nothing":`No article found. Try other words, or send us a message.`,"home.failed":`Search is not available right now. You can still send us a message.`,"home.unopened":`This conversation could not be opened. Please try again.`,"home.back":`Back`,"form.hello":`How can we help?`,"form.question":`Your question`,"form.name":`Your name`,"form.missing":`This field is required`,"form.email":`Enter a valid email address`,"form.start":`Start chat`,"form.address":`Your email address`,"form.phone":`Your phone number`,"file.lost":`Not sent. Please attach it again.`,"form.leave":`Leave us a message`,"form.send":`Send message`,"form.closed":`We are currently closed`,"form.opens":`We open again on {day} at {time}`,"form.opensToday":`We open again today at {time}`,"line.connecting":`Connecting…`,"line.connected":`Connected`,"talk.previewed":`Our team can see what you type before you send it.`,"line.busy":`We are very busy right now. Your message is kept, and we keep trying.`,"line.reconnecting":`Connection lost. Your messages will be sent when it is restored.`,"line.ended":`Ended`,"line.here":`online`,"wait.place":`You are number {count} in the queue`,"wait.estimate":`Estimated wait: about {count} min`,"wait.moment":`One moment, please`,"wait.more":`You keep your position if you close this page. You can add details while you wait.`,"wait.limit":`If you close this page, return within {time} to keep your position.`,"wait.details":`You can add details while you wait.`,"reply.soon":`We will reply as soon as we can`,"reply.today":`We will reply today from {time}`,"reply.tomorrow":`We will reply tomorrow from {time}`,"reply.day":`We will reply on {day} from {time}`,"reply.here":`You can close this page. Our reply will be here when you return.`,"reply.email":`You can close this page. If you are away, we will email our reply to {email}.`,"reply.ask":`Get our reply by email`,"reply.save":`Save`,"reply.within":`We aim to reply within {time}`,"reply.change":`Change email address`,"survey.rating":`Your rating`,"survey.comment":`Your comment`,"survey.done":`Thank you for your rating.`,"survey.used":`This conversation has already been rated, or cannot be rated now.`,"survey.skip":`Skip`,"survey.stars":`{count} of {all} stars`,"idle.left":{one:`Are you still there? This chat will close in {count} second unless you reply.`,other:`Are you still there? This chat will close in {count} seconds unless you reply.`},"idle.over":`This chat is closing.`,"menu.open":`Menu`,"menu.close":`Close`,"menu.save":`Download transcript`,"menu.sound":`Sound`,"menu.end":`End chat`,"menu.new":`Start a new chat`,"locked.signIn":`To continue your chat, sign in or go back to the page where you started it.`,"peek.open":`Open chat`,"copy.title":`Chat transcript, {day}`,"notify.button":`Notify me`,"notify.ask":`Get a notification when we reply while you are away.`,"notify.done":`Notifications are on.`,"notify.failed":`Notifications could not be turned on. Check your browser settings.`,"emails.button":`Unsubscribe`,"emails.ask":`Stop emails about new messages in this chat?`,"emails.done":`You will get no more emails about this chat.`,"emails.failed":`This link is no longer valid.`}
,J=_r({...r,...og},ai)
,sg=512
,cg=5e3
,lg=F(!ll)
,ug=F(null)
,dg=F(!1)
,Y=F({})
,fg=F({})
,pg=F(``)
;function X(e,t={}){let n={holdfast:e,service:W.service,...t}
;sl&&window.parent.postMessage(n,`*`),cl?.postMessage(JSON.stringify(n))
}
function mg(e){window.addEventListener(`message`,({source:t,data:n})=>ll&&t===window.parent&&n&&e(n))
}
mg(e=>{e.holdfast===`shown`&&(lg.value=e.on),e.holdfast===`device`&&cl&&(ug.value={kind:e.kind,token:e.token}),e.holdfast===`downloads`&&cl&&(dg.value=e.on),e.holdfast===`page`&&(pg.value=String(e.page).slice(0,sg))
});
async function hg(e){let t=e instanceof U&&e.code
;if(!cl||t!==`identity_bad`&&t!==`identity_required`)return!1;let n=Y.peek().token
;return new Promise(e=>{let r=Y.subscribe(({token:t})=>{t!==n&&e(!!t&&(!n||uc(t)===uc(n)))
})
;setTimeout(()=>{r(),e(!1)
},cg),X(`identity_needed`,{code:t})
})}
var gg=e=>Object.fromEntries(Object.entries(e??{}).flatMap(([e,t])=>t==null?[]:[[e,String(t)]]))
,_g=e=>Object.fromEntries(Object.entries(e).filter(e=>!!e[1]))
,e_=()=>z.value.startsWith(`en`)&&ol[0]||z.value
;function t_({resume:e,invitation:t},n){return n instanceof U?e?J(`refused.link`):t&&[401,403,404,410].includes(n.status)?J(`refused.invitation`):ui(n.details):ui({})}
var n_=`push.${W.service}`
,r_=F(null)
;async function i_(e){e?.vapid_key&&`PushManager`in window&&(r_.value=await B(()=>import(`./notify-subscription.js`),[],import.meta.url))
}
var a_=class{constructor(e,t){this.choice=F(null),this.hasFailed=F(!1),this.vapidKey=``,this.conversation=null,this.store=e,this.choice.value=e.get(n_),L(()=>{this.vapidKey=t.value?.vapid_key??``,t.value&&this.choice.peek()?.key!==this.vapidKey&&this.choose(null)
})
}
follow(e){this.conversation=e;
let t=this.choice.peek()
;t&&this.send(t,!0)
}
reset(){this.conversation=null,this.choice.value=this.store.get(n_),this.hasFailed.value=!1
}
async toggle(){let[e,t,{vapidKey:n}]=[this.choice.value,r_.value,this]
;if(this.hasFailed.value=!1,e)return this.choose(null),this.send(e,!1);try{let e=await(sl?t?.subscribeInWindow():t?.subscribe(n))
;e&&this.choose({device:ua(),key:n,subscription:e}),this.conversation&&this.follow(this.conversation)
}catch{this.hasFailed.value=!0
}}
choose(e){this.choice.value=e,e?this.store.set(n_,e):this.store.remove(n_)
}
send({device:e,subscription:t},n){this.conversation?.registerDevice(n?{kind:`web`,...t}:null,e).catch(({status:e})=>{e===422&&(this.choose(null),this.hasFailed.value=!0)
})
}
}
,Z=new lc(`localStorage`,`holdfast.`)
,o_=e=>function(e){let{urls:t,service:n,name:r=n,storage:i,crypto:a=globalThis.crypto,...o}=e
,s=(e,t,n)=>{if(!t)throw TypeError(`Holdfast: ${e} must be ${n}`)}
;s(`urls`,t?.[0]&&t.every?.(e=>/^https?:\/\/[^?#\s]+$/.test(e)),`a list of HTTP URLs`),s(`service`,n?.trim?.(),`a name`),s(`name`,r?.trim?.(),`a name`),s(`storage`,!i||!!i.setItem&&(`key`in i||i.getAllKeys),`like localStorage or AsyncStorage`),s(`crypto`,a?.getRandomValues,`an object with getRandomValues`);
let c={fetch:globalThis.fetch,WebSocket:globalThis.WebSocket,identity:s,onRetry:s,isBackground:s}
;for(let e
 of Object.keys({...c,...o}))s(e,e in c,`a known option`),s(e,typeof(o[e]??c[e])==`function`,`a function`);
return new gc(e)}({urls:[af.href],service:W.service,storage:Z.area,...e})
,Q=o_()
,s_=(e=W.service)=>Q.visits().get(e)??null
,c_=e=>!!e?.session&&!(Date.parse(e.expires_at??``)<Date.now())
,l_=e=>/^field\.[^/]+$/.test(e)?W.service:/^(?:link|owner|question|draft|field|page|push)\.([^/]+)/.exec(e)?.[1]
;function u_(e){let t=Z.keys(``)
,n=[...new Set([...Q.visits().keys(),...t.flatMap(e=>l_(e)??[])])].filter(e)
;Q.reset(n);
for(let e
 of t)n.includes(l_(e)??``)&&Z.remove(e);
return n}
var d_=5e3
,f_=100
,p_=class{constructor(e){this.key=`page.${W.service}`,this.store=e
}
created(e,t){this.store.set(this.key,{session:e,page:t,count:1,at:Date.now()})
}
report({session:e,access:t},n){this.stop();
let r=this.store.get(this.key)
,i=r?.session===e?r:{session:e,page:``,count:0,at:0}
;if(i.page===n||i.count>=f_)return;let a=Math.min(i.at+d_-Date.now(),d_)
;this.timer=setTimeout(()=>{let e={...i,count:i.count+1,at:Date.now()}
;this.store.set(this.key,e);
let r={id:ua(),set:{"customer.page":n}}
;Q.call(`POST /v1/sessions/{session}/data`,{...t,body:r}).then(()=>this.store.set(this.key,{...e,page:n}),()=>null)
},a)
}
stop(){clearTimeout(this.timer)
}
}
,m_=class{constructor(e,t){this.announced=new lc(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new lc(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
for(let e
 of[`storage`,`pageshow`])globalThis.addEventListener?.(e,()=>this.check());
this.check()
}
announce(e){this.announced.set(e,ua()),this.handle(e)
}
check(){for(let e
 of this.announced.keys(``))this.announced.get(e)!==this.handled.get(e)&&this.handle(e)
}
handle(e){let t=this.announced.get(e)
;this.handled.set(e,t),this.handledByTab.set(e,t),this.clearTab(e)
}
}
,h_=`*`
,g_=`owner.${W.service}`
,__=F(!1)
,$=F(``)
,e1=F(0)
,t1=window.name===`holdfast-loader`||!!cl
,n1=0
,r1=e=>e?uc(e):``
,i1=()=>r1(Y.peek().token)
,a1=e=>s_(e)?.subject||(Z.get(`owner.${e}`)?.hash??``)
,o1=(e,t=0)=>e<t&&t<=Date.now()
,s1=e=>/^holdfast\.(question|draft|field)\./.test(e)&&l_(e.slice(Z.prefix.length))===W.service
;function c1(){let e=s_()
;return(e?e.subject||!Z.get(g_)?.hasGuest:id(Z,s1))&&a1(W.service)!==i1()?a1(W.service):``}
function l1(){$.value=$.peek()||c1()
}
var u1=W.invited??W.resume
,d1=u1&&c1()?`invited.${u1.session}`:W.service
;function f1(){let e=`field.${d1}/`
;ad(t=>t.startsWith(Z.prefix+e)),Z.clear(e)
}
var p1=({subject:e})=>!i1()||e===``||e===i1()
;function m1(){Y.value={},fg.value={}
}
var h1=new m_(`customer`,e=>{let t=t=>!!t&&[h_,t].includes(e)
;ad(e=>t(l_(e.slice(Z.prefix.length)))),t(W.service)&&(i1()&&i1()===a1(W.service)||m1(),e1.value+=1,$.peek()&&($.value=c1()))
})
;function g1(){t1||__.peek()||(u1||l1(),__.value=!0)
}
function _1(){u_(e=>e===W.service||e.startsWith(`invited.`));
let e=[Y.value,fg.value]
;h1.announce(W.service),[Y.value,fg.value]=e
}
var e0=new Map([[`survey.stars`,`stars`],[`survey.comment`,`comment`]])
;async function t0(e,t){let{events:n}=e.getSnapshot()
;if(!n.some(e=>e.type===`flow`&&e.step===`survey.comment`&&e.state!==`begun`))return!1;let r={...e.access,body:{id:ua(),text:t}}
;return!!await Q.call(`POST /v1/sessions/{session}/messages`,r).catch(()=>null)}
var n0=e=>`link.${e}/previous`
;function r0(e,{session:t,access:n,party:r},i){Z.set(n0(e),{session:t,token:n.token,party:r,next:i})
}
function i0({events:e,parties:t}){return e.some(e=>e.type===`data`&&e.set?.[`system.deferred`])&&e.some(({type:e,by:n=0})=>e===`message`&&/agent|supervisor/.test(t.get(n)?.role??``))}
var a0=F(Z.get(`sound`)??!0)
;L(()=>Z.set(`sound`,a0.value));
var o0=null
;function s0(e,t,n){let r=e.createOscillator()
,i=e.createGain()
;r.frequency.value=n,i.gain.setValueAtTime(1e-4,t),i.gain.exponentialRampToValueAtTime(.12,t+.02),i.gain.exponentialRampToValueAtTime(1e-4,t+.3),r.connect(i).connect(e.destination),r.start(t),r.stop(t+.32)
}
var c0=6e4
,l0=1e3
,u0=({at:e})=>Q.clock.now()-Date.parse(e)<c0
,d0=()=>lg.value&&!$.value&&document.visibilityState===`visible`
,f0=()=>d0()&&(!!cl||document.hasFocus())
,p0=class{constructor(){this.count=F(0),this.preview=F(void 0),this.firstSeq=F(void 0),this.countedSeq=0,this.appearedAt=0
}
noteAppearance(){this.appearedAt=Q.clock.now()
}
isSeen(e){return f0()||d0()&&e.length>0&&e.every(({at:e})=>Date.parse(e)<this.appearedAt+l0)}
show(e){let t=e.at(-1)
,n=t&&t.seq>this.countedSeq&&u0(t)
,r=n?t.seq:this.preview.peek()?.seq
;this.countedSeq=Math.max(this.countedSeq,t?.seq??0),this.count.value=e.length,this.preview.value=e.find(({seq:e})=>e===r),n&&function(){if(a0.peek()&&navigator.userActivation?.hasBeenActive!==!1)try{o0??=new AudioContext;
for(let[e,t]
of[[0,660],[.12,880]])s0(o0,o0.currentTime+e,t)
}catch{}}()
}
clear(){this.countedSeq=0,this.firstSeq.value=void 0,this.show([])
}
}
,m0=4
,h0=24e4
,g0=class{constructor(e,t,n=``){this.uploads=F([]),this.limits=F(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e){this.enqueue([...e].map(e=>({id:ua(),file:e,audience:`all`,sentBytes:0})))
}
enqueue(e){this.uploads.value=[...this.uploads.value,...e.map(e=>({...this.checkSize(e.file),...e}))],this.run()
}
checkSize({size:e}){let t=this.limits.value?.largest??1/0
;return e>t?{error:{code:`file_too_large`,status:413,limit:t}}:{}}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:ua(),sentBytes:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),af).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+h0}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sentBytes:e}))
,o=e=>{if(i++>=m0&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
;function _0(e,t){if(!e)return t?J(`reply.within`,{time:ea(t)}):J(`reply.soon`);let n=hi(Date.now(),e)
;return J(n<1?`reply.today`:n===1?`reply.tomorrow`:`reply.day`,{day:gi(e),time:H(e)})}
var ev=class{constructor(){this.secondsLeft=F(null)
}
start(e){this.stop();
let t=()=>{this.secondsLeft.value=Q.clock.secondsUntil(e)
}
;t(),this.timer=setInterval(t,1e3)
}
stop(){clearInterval(this.timer),this.secondsLeft.value=null
}
}
,tv=[`customer`,`agent`,`supervisor`,`bot`]
,nv=6e4
,rv=class{constructor(e){this.view=F(`form`),this.model=F(null),this.conversation=I(()=>this.model.value?.conversation),this.state=I(()=>this.model.value?.state.value),this.requestState=F(``),this.connectionState=I(()=>this.requestState.value||(this.state.value?.connection??``)),this.ended=I(()=>this.state.value?.ended??``),this.step=F(``),this.survey=I(()=>this.ended.value?e0.get(this.step.value):void 0),this.awaitsAnswer=I(()=>this.step.value!==``&&!this.survey.value),this.formError=F(``),this.unread=new p0,this.idle=new ev,this.question=rd(Z,`question.${d1}`),this.wantsForm=F(!!this.question.value),this.text=rd(Z,`draft.${d1}`),this.comment=rd(Z,`draft.${d1}/comment`),this.partner=I(()=>this.model.value?(function(e){let t=new Map
;for(let n
 of e.events.value)n.type===`joined`&&[`agent`,`supervisor`].includes(n.party.role)&&t.set(n.party.party,!1),(n.type===`away`||n.type===`back`)&&t.has(n.party)&&t.set(n.party,n.type===`away`),n.type===`left`&&n.reason!==`closed`&&t.delete(n.party);
let n=[...t].at(-1)
;return n?{nick:e.party(n[0])?.nick??``,isAway:n[1]}:null})(this.model.value):null),this.canReopen=I(()=>{let e=this.state.value
,t=!!this.service.value?.continue&&!!e&&(!!W.resume||i0(e))
;return this.ended.value===`over`&&!this.isGone.value&&(this.keepsThread||t)}),this.isGone=I(()=>this.ended.value===`token`||this.ended.value===`over`&&!this.state.value?.events.length),this.previous=I(()=>this.model.value&&function(e,t){let n=Z.get(n0(e))
;return n?.next===t?n:W.previous&&W.resume?.session===t?{...W.previous,next:t}:void 0}(this.name,this.model.value.session)),this.mayGetReply=I(()=>this.ended.value!==`token`&&(!!this.model.value||c_(s_()))),this.unreadEvents=I(()=>this.state.value?.unread??[]),this.pages=new p_(Z),this.email=``,this.name=W.service,this.service=e,this.push=new a_(Z,e);
let t=s_()
,n=c_(t)&&t?.session===W.resume?.session?null:W.resume
,r=W.invited??n
;r&&(this.name=`invited.${r.session}`),n&&!c_(s_(this.name))?this.enter({resume:n.token,invited:n.session}):this.enter();
let i=s_(this.name)?.session
;window.addEventListener(`storage`,()=>{let e=i
;(i=s_(this.name)?.session)!==e&&this.openStarted()
});
let{token:a}=Y.peek()
;Y.subscribe(e=>{let t=$.peek()
;e.token&&e.token!==a&&queueMicrotask(()=>t?this.enterIdentified():this.openStarted(!0)),a=e.token
}),I(()=>this.state.value?.step??``).subscribe(e=>this.step.value=e),L(()=>this.updateUnread()),L(()=>{let[e,t]=[pg.value,this.conversation.value]
;e&&t&&!$.value&&this.connectionState.value===`connected`?this.pages.report(t,e):this.pages.stop()
}),L(()=>{ug.value&&!$.value&&!this.ended.value&&this.conversation.value?.registerDevice(ug.value).catch(console.error)
}),L(()=>{this.ended.value&&this.idle.stop(),this.findReply()
}),setInterval(()=>lg.value&&this.findReply(),nv),document.addEventListener(`visibilitychange`,()=>{this.unread.noteAppearance(),this.updateUnread(),this.findReply()
}),window.addEventListener(`focus`,()=>this.updateUnread())
}
get isInvited(){return this.name!==W.service}
get keepsThread(){return!this.isInvited&&!!this.service.value?.reopen}
begin(e){this.isInvited||function(){let e=Z.get(g_)
;e&&!i1()&&Z.set(g_,{...e,hasGuest:!0})
}(),this.enter(function(e,t){let{name:n,email:r,phone:i}=Y.value
,a={..._g({name:n,email:r,phone:i}),...e.contact}
,o={...(e=>Object.fromEntries(Object.entries(e).map(([e,t])=>[e.startsWith(`customer.`)?e:`customer.${e}`,t])))(fg.value),...e.data}
,s=W.language||o[`customer.language`]?``:e_()
,c={"customer.language":e_(),..._g({"customer.language_guess":s,"customer.page":pg.value}),...o}
;return{..._g({nick:e.nick||n,text:e.text}),...Object.keys(a).length&&!t?{contact:a}:{},...Object.keys(c).length&&!t?{data:c}:{},...t&&W.invited?{invitation:W.invited.invitation,invited:W.invited.session}:{}}}(e,this.isInvited))
}
async openEarlier(e){return await this.enter(void 0,!0,e),this.view.value===`talk`}
send(e){let t=this.conversation.value
;this.unread.firstSeq.value=void 0,!t||!this.canReopen.value||this.awaitsAnswer.value?t?.send(e):this.keepsThread?this.reopen(t,e):this.enter({text:e,invited:t.session,continues:t.access.token})
}
startOver(){let e=this.state.value?.outbox.flatMap(({frame:e})=>e.op===`send`&&e.text?[e.text]:[])??[]
,t=[this.question.value,...e,this.text.value].filter(e=>e.trim())
;this.leave(),f1(),this.text.value=``,this.comment.value=``,this.question.value=t.join(`

`),this.wantsForm.value=!0,this.openStarted()
}
reset(){this.leave(),this.push.reset(),this.wantsForm.value=!1,this.formError.value=``,this.openStarted()
}
async reopen(e,t){if(this.text.value=t,this.requestState.value)return;this.requestState.value=`connecting`;
let n=await t0(e,t)
,r=n||this.conversation.value!==e?e:await e.reopen().catch(()=>null)
;if(this.conversation.value===e){if(this.requestState.value=``,!r)return this.startOver();n||this.open(r),this.text.value.startsWith(t)&&(this.text.value=this.text.value.slice(t.length).trimStart(),n||this.send(t))
}}
async enter(e,t=!0,n=``){let r=s_(this.name)
,i=e??(r?.session?null:r)
;this.client?.stop();
let a=o_({name:this.name,identity:Y.peek().token&&!this.isInvited?()=>Y.peek().token:void 0,isBackground:()=>!d0(),onRetry:({code:e})=>this.requestState.value&&=e===`busy`?`busy`:`reconnecting`})
;this.client=a,i&&(this.view.value=`starting`,this.wantsForm.value=!0,this.formError.value=``,this.requestState.value=`connecting`);
try{let t=await(e?a.start(e):a.resume({preferStored:!0,anyOwner:!0,session:n}))
;if(!t||this.client!==a)return;i?this.pages.created(t.session,i.data?.[`customer.page`]??``):r||(this.text.value||=this.question.value),(i||!r)&&(this.question.value=``),f1(),this.open(t);
let o=r&&!i&&Y.peek().token&&await a.resume()
;o&&o!==t&&this.client===a&&this.open(o)
}catch(e){if(t&&this.client===a&&await hg(e)&&this.client===a&&(i||n))return this.enter(i??void 0,!1,n);if(this.client!==a||!i)return;i.resume&&(this.name=W.service),e instanceof U&&(this.question.value||=i.text??``),this.formError.value=t_(i,e),this.show(null)
}}
enterIdentified(){this.show(null),this.enter()
}
open(e){let t=this.conversation.peek()
;t&&t.session!==e.session&&r0(this.name,t,e.session),e.onEvent(t=>this.onEvent(t,e)),this.email=s_(this.name)?.email??``,this.push.follow(e),this.show(e)
}
show(e){gt(()=>{this.idle.stop(),this.unread.clear(),this.unread.noteAppearance(),this.model.value=e&&(function(e){let{session:t,subscribe:n,getSnapshot:r}=e
,i=F(r())
,a=e=>I(()=>i.value[e])
;return n(()=>i.value=r()),{session:t,events:a(`events`),parties:a(`parties`),outbox:a(`outbox`),typists:a(`typists`),answers:a(`answers`),read:a(`read`),originals:F(new Map),files:new g0(t,{call:Q.call,token:()=>e.access.token,upload:({file:t},n,r)=>e.upload(t,n,r)}),send:(t,n)=>e.send(t,n),isMine:t=>t===e.party,party:(e=0)=>r().parties.get(e),withdraw:t=>(e.discard(t),t.frame.text??``),state:i,conversation:e,held:F([])}})(e),this.requestState.value=``,this.view.value=e?`talk`:`form`
})
}
onEvent(e,t){let n=this.model.value
;n?.conversation===t&&(e.type===`idle_alert`&&!this.ended.value&&this.idle.start(e.closes_at),(e.type===`message`?tv.includes(n.party(e.by)?.role??``):e.type===`notice`?cd(e):e.type===`closed`)&&this.idle.stop(),od(e)!==null&&u0(e)&&f0()&&t.markRead())
}
async findReply(){if(this.ended.value!==`over`||document.hidden)return;let e=await this.conversation.value?.followUp().catch(()=>null)
;e&&this.open(e)
}
leave(){this.conversation.value?.forget(),(e=>Z.remove(n0(e)))(this.name),this.client?.stop(),this.client=void 0,this.name=W.service,this.show(null)
}
openStarted(e=!1){let t=s_(this.name)
;this.view.value===`form`&&(t?t.session&&p1(t):e)&&(t&&!this.isInvited&&!Y.peek().token&&l1(),this.enter(void 0,!e))
}
updateUnread(){let[e,t]=[this.unreadEvents.value,this.conversation.value]
,n=this.unread.isSeen(e)
;n&&e[0]&&(this.unread.firstSeq.value=e[0].seq),this.unread.show(n?[]:e),n&&t?.markRead(),t?.checkBackground()
}
}
,iv=F(null)
;async function av(e){!W.invited&&(e?.articles||e?.resume_by_identity)&&await B(()=>import(`./chat-Home.js`).then(e=>()=>iv.value=e),__vite__mapDeps([0,1]),import.meta.url).then(e=>e?.(),console.error)
}
function ov(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var sv=e=>e.replace(/[\u2066-\u2069]/g,``)
;function cv(e,t){let n=e.events.value[0]?.at??new Date().toISOString()
,r=[t,mi(n),``,...function(e){let t=t=>e.isMine(t)?J(`talk.you`):e.party(t)?.nick||J(`talk.someone`)
;return e.events.value.flatMap(n=>{if(n.type===`message`)return[`${H(n.at)} ${t(n.by)}: ${n.text}`];if(n.type===`notice`&&n.kind===`url`)return[`${H(n.at)} ${t(n.by)}: ${n.url}`];let r=em(n,e)
;return r?[`${H(n.at)} ${sv(r)}`]:[]})}(e),``].join(`\r
`)
,i=`${J(`copy.title`,{day:sv(gi(n))})}.txt`
;if(dg.value)return X(`download`,{name:i,text:r});let a=document.createElement(`a`)
;a.href=URL.createObjectURL(new Blob([`﻿`,r],{type:`text/plain;charset=utf-8`})),a.download=i,a.click(),setTimeout(()=>URL.revokeObjectURL(a.href),1e4)
}
var lv=()=>document.querySelector(`#chat .roll`)?.focus({preventScroll:!0})
;function uv({model:e}){let t=e.events.value.findLast(e=>e.type===`message`&&e.content?.type===`quick_replies`)
,n=e.outbox.value.some(({frame:e,state:t})=>e.answer&&t!==`refused`)
;if(!t?.content||n||e.answers.value.has(t.seq))return null;let{items:r}=t.content
,i=(n,r)=>{e.send(r,{answer:{to:t.seq,picked:[n]}}),lv()
}
;return G(`div`,{class:`stars`,role:`group`,"aria-label":J(`survey.rating`),children:r.map(({id:e=``,title:t=``},n)=>G(q,{bare:!0,icon:uu,iconLabel:J(`survey.stars`,{count:n+1,all:r.length}),onClick:()=>i(e,t)},e))})}
function dv({chat:e,model:t}){let n=()=>{e.step.value=``,e.comment.value=``,lv()
}
;return G(`form`,{class:`comment`,onSubmit:e=>{e.preventDefault();
let r=String(new FormData(e.currentTarget).get(`comment`)).trim()
;r&&t.send(r),n()
},children:[G(fu,{label:J(`survey.comment`),hint:J(`form.optional`),name:`comment`,lines:2,maxLength:1e3,value:e.comment.value,onInput:({currentTarget:t})=>e.comment.value=t.value}),G(`div`,{class:`row`,children:[G(q,{type:`submit`,primary:!0,class:`grow`,children:J(`write.send`)}),G(q,{bare:!0,onClick:n,children:J(`survey.skip`)})]})]})}
function fv({model:e}){let{session:t,events:n}=e
,r=rd(Z,`draft.${d1}/files`)
,i=ot(()=>F(JSON.parse(r.peek()||`[]`)),[])
,a=({name:e,after:t})=>n.value.some(n=>n.seq>t&&n.type===`notice`&&n.kind===`file`&&n.name===e)
,o=i.value.filter(e=>e.session===t&&!a(e))
,s=[...e.held.value,...e.files?.uploads.value.map(({file:e})=>e)??[]]
;return at(()=>{let e=[...o,...s.map(({name:e})=>({session:t,name:e,after:n.peek().at(-1)?.seq??0}))]
;r.value=e.length?JSON.stringify(e):``
},[o.length,s.map(({name:e})=>e).join()]),o.length===0?null:G(`div`,{class:`pending`,children:G(`div`,{class:`message mine last refused`,children:[G(`div`,{class:`what`,dir:`auto`,children:o.map(({name:e})=>e).join(`, `)}),G(`div`,{class:`why`,role:`alert`,children:[G(`p`,{children:J(`file.lost`)}),G(q,{bare:!0,onClick:()=>i.value=[],children:J(`talk.throwAway`)})]})]})})}
var pv=e=>e?.open===!1&&!!(e.leave_message||e.async)
,mv=[`name`,`email`,`phone`]
,hv={text:`text`,email:`email`,phone:`tel`,choice:`text`,long:`text`}
,gv={name:`name`,email:`email`,phone:`tel`}
,_v=new Map([[`Email address`,[`en`,`form.address`]],[`Phone number`,[`en`,`form.phone`]],[`E-Mail-Adresse`,[`de`,`form.address`]],[`Telefonnummer`,[`de`,`form.phone`]]])
,ey=e=>/^\S+@\S+\.\S+$/.test(e)
;function ty(e,t){let n={}
;for(let{name:r,kind:i,required:a}
of e){let e=t[r]?.trim()??``
;a&&!e?n[r]=J(`form.missing`):i===`email`&&e&&!ey(e)&&(n[r]=J(`form.email`))
}return n}
function ny({chat:e,service:t,hidden:n}){let r=R({})
,i=function(e){let t=(e?.fields??[]).map(e=>({...e,label:function(e){let[t=``,n]=_v.get(e)??[]
;return n&&!z.value.startsWith(t)?J(n):e}(e.label)}))
,n=e=>t.some(({name:t})=>t===e.name)?[]:[{...e,choices:[]}]
,r=n({name:`name`,label:J(`form.name`),kind:`text`,required:t.length===0})
,i=n({name:`email`,label:J(`form.address`),kind:`email`,required:!1})
;return[...r,...pv(e)&&e?.reply_by_email?i:[],...t]}(t).filter(e=>!function(e){let t=Y.value
;return!!t.token&&mv.includes(e.name)&&!ty([{...e,required:!0}],t)[e.name]}(e))
,a=e.view.value===`starting`
,o=e.connectionState.value===`busy`?J(`line.busy`):e.formError.value
;return G(`form`,{id:`welcome`,class:`form`,hidden:n,onInput:()=>e.wantsForm.value=!0,onSubmit:t=>{if(t.preventDefault(),a)return;let n=t.currentTarget
,o=new FormData(n)
,s=e=>String(o.get(e)??``)
,c=Object.fromEntries(i.map(({name:e})=>[e,s(`field.${e}`)]))
,l=s(`first`)
;e.question.value=l,r.value=ty(i,c);
let u=Object.keys(r.value)[0]
;if(u)return n.querySelector(`[name="field.${u}"]`)?.focus();let d=Object.entries(c).flatMap(([e,t])=>t.trim()?[[e,t.trim()]]:[])
,f=c.name?.trim()
;e.begin({...f?{nick:f}:{},text:l.trimEnd(),contact:Object.fromEntries(d.filter(([e])=>mv.includes(e))),data:Object.fromEntries(d.filter(([e])=>!mv.includes(e)).map(([e,t])=>[`customer.${e}`,t]))})
},noValidate:!0,children:[G(fu,{label:J(`form.question`),id:`first`,name:`first`,lines:3,value:e.question.value,onInput:({currentTarget:t})=>{e.question.value=t.value
}}),i.map(e=>G(ry,{field:e,error:r.value[e.name]},e.name)),G(`p`,{id:`trouble`,class:o?`trouble`:`unseen`,role:`alert`,children:o||Object.values(r.value)[0]}),G(q,{type:`submit`,primary:!0,"aria-disabled":a,children:J(a?`line.connecting`:pv(t)?`form.send`:`form.start`)})]})}
function ry({field:e,error:t}){let{name:n,label:r,kind:i,required:a,choices:o}=e
,s=rd(Z,`field.${d1}/${n}`)
,c=Y.value[n]
;return G(fu,{label:r,hint:a?``:J(`form.optional`),id:n===`name`?`nick`:`field-${n}`,name:`field.${n}`,type:hv[i],autocomplete:gv[n]??`off`,maxLength:n===`name`?128:1e3,"aria-required":a,error:t,value:s.value||c||``,...i===`long`?{lines:2}:{},...i===`choice`?{choices:o.map(e=>({value:e,label:e})),emptyLabel:J(`form.choose`)}:{},onInput:({currentTarget:e})=>{s.value=e.value
}})}
function iy({chat:e}){let t=e.conversation.value
,n=e.partner.value||e.ended.value?null:e.state.value?.status??null
,r=!!n&&ds(n)
,i=!e.partner.value&&!!e.state.value?.queue
;return G(`div`,{id:`queue`,class:`place`,hidden:!r&&!i,children:[G(`div`,{role:`status`,children:r?G(oy,{status:n,email:sy(e)}):i&&G(ay,{status:n})}),r&&t&&G(cy,{status:n,conversation:t,known:sy(e)},t.session)]})}
function ay({status:e}){let{position:t,wait_s:n}=e?.queue??{}
;if(!t)return G(`b`,{children:J(`wait.moment`)});let r=e?.reply?.leave_after_s
,i=!r&&(e?.reply||e?.async)
;return G(x,{children:[G(`b`,{children:J(`wait.place`,{count:t})}),n!==void 0&&G(`p`,{children:J(`wait.estimate`,{count:Math.max(1,Math.round(n/60))})}),G(`p`,{class:`soft`,children:[r&&`${J(`wait.limit`,{time:ea(r)})} `,J(i?`wait.more`:`wait.details`)]})]})}
function oy({status:{reply:e={},queue:t},email:n}){let r=_0(e.opens_at,e.within_s)
;return e.needs_message?G(x,{children:[G(`b`,{children:J(`form.leave`)}),G(`p`,{children:r})]}):G(x,{children:[G(`b`,{children:r}),e.deferred===`slow`&&!e.opens_at&&t.position&&G(`p`,{children:J(`wait.place`,{count:t.position})}),G(`p`,{class:`soft`,children:e.by_email&&n?J(`reply.email`,{email:gr(n)}):J(`reply.here`)})]})}
function sy({model:e,email:t}){return(e.value?.events.value.map(e=>e.type===`created`?e.data?.[`customer.email`]:e.type===`data`?e.set?.[`customer.email`]:void 0))?.findLast(Boolean)??t}
function cy({status:{reply:e={}},conversation:t,known:n}){let r=R(!1)
,i=R(``)
;return!e.asks_email&&!r.value?e.by_email&&n&&!e.needs_message?G(q,{bare:!0,class:`change`,onClick:()=>r.value=!0,children:J(`reply.change`)}):null:G(`form`,{class:`address`,onSubmit:a=>{a.preventDefault();
let o=String(new FormData(a.currentTarget).get(`email`)).trim()
,s=ey(o)&&!(e.asks_email&&o===n)
;i.value=s?``:J(`form.email`),s&&(t.setData({"customer.email":o}),r.value=!1,lv())
},noValidate:!0,children:[G(fu,{label:J(`reply.ask`),name:`email`,type:`email`,dir:`ltr`,autocomplete:`email`,maxLength:254,defaultValue:n,error:i.value}),G(q,{type:`submit`,children:J(`reply.save`)})]})}
var ly=F(null)
;function uy({chat:e,title:t,hasPreview:n}){let r=e.model.value
,i=e.ended.value!==``
,a=i&&!e.awaitsAnswer.value
,o=e.survey.value
,[s,c]=[e.previous.value,ly.value]
;s&&!c&&B(()=>import(`./chat-Earlier.js`).then(e=>()=>ly.value=e.default),[],import.meta.url).then(e=>e?.(),console.error);
let l=!a||e.canReopen.value&&o!==`comment`
,u=!a&&r?.held.value||[]
;return G(`section`,{id:`chat`,hidden:!r,"aria-label":t,children:[r&&G(ig,{model:r,id:`log`,before:s&&c&&G(c,{previous:s,model:r}),unread:e.unread.firstSeq.value,customer:a?`over`:(e,t)=>r.send(e,{answer:t}),children:[o===`stars`&&G(uv,{model:r}),G(tm,{model:r}),G(mp,{model:r,id:`pending`,onEdit:t=>e.text.value=fy(e.text.value,t)}),G(hd,{model:r}),G(fv,{model:r}),e.isGone.value&&G(`p`,{class:`event`,children:J(`refused.gone`)})]},r.session),G(iy,{chat:e}),G(dy,{chat:e}),r&&o===`comment`&&G(dv,{chat:e,model:r}),r&&G(pd,{files:u,onRemove:e=>r.held.value=u.filter((t,n)=>n!==e)}),r&&n&&!a&&G(`p`,{class:`event`,children:J(`talk.previewed`)}),r&&l&&G(ed,{id:`text`,formId:`composer`,draft:e.text,focus:document.hasFocus(),before:!a&&G(dd,{model:r,onFiles:(e,t=!1)=>{if(!t)return r?.files?.add(e);r&&(r.held.value=[...u,...e]),document.getElementById(`text`)?.focus()
}}),hasFiles:u.length>0,onSend:t=>{t&&e.send(t),r.files?.add(u),r.held.value=[]
},onTyping:(t,r)=>e.conversation.value?.typing(t,n?r:void 0)}),G(`div`,{id:`after`,hidden:!i||e.canReopen.value||o===`comment`,children:[G(q,{primary:!o,id:`again`,icon:ou,onClick:()=>e.startOver(),children:J(`menu.new`)}),G(q,{icon:iu,onClick:()=>r&&cv(r,t),children:J(`menu.save`)})]})]})}
function dy({chat:e}){let t=e.idle.secondsLeft.value
;return G(x,{children:[G(`p`,{id:`idle`,class:`notice`,role:`alert`,hidden:t===null,children:t?J(`idle.left`,{count:t}):J(`idle.over`)}),G(`p`,{class:`notice`,role:`status`,hidden:e.connectionState.value!==`reconnecting`,children:J(`line.reconnecting`)}),G(`p`,{class:`notice`,role:`status`,hidden:e.connectionState.value!==`busy`,children:J(`line.busy`)}),e.push.hasFailed.value&&G(`p`,{id:`notify-failed`,class:`notice`,role:`alert`,children:J(`notify.failed`)})]})}
var fy=(e,t)=>e.trim()?`${t}
${e}`:t
;function py({chat:e,title:t,logo:n,onBack:r}){let i=e.partner.value
,a=e.connectionState.value
;return G(`header`,{children:[r&&G(q,{bare:!0,id:`back`,iconLabel:J(`home.back`),icon:tu,onClick:r}),i?G(pu,{name:i.nick??``,highlighted:!0}):n&&G(`img`,{class:`logo`,src:n,alt:``}),G(`div`,{class:`grow`,children:[G(`h1`,{id:`title`,class:`cut`,dir:`auto`,children:i?.nick||t}),G(`p`,{id:`line`,class:`cut`,role:`status`,"data-state":a,children:a===`connected`&&i&&!i.isAway?`${t}, ${J(`line.here`)}`:a&&a!==`reconnecting`&&a!==`busy`?J(`line.${a}`):``})]}),e.model.value&&G(my,{chat:e,title:t}),ll&&G(q,{bare:!0,iconLabel:J(`menu.close`),icon:fl,onClick:()=>X(`close`)})]})}
function my({chat:e,title:t}){let n=R(!1)
,r=j(null)
,i=e.model.value
,a=!!e.push.choice.value
;A(()=>{let e=e=>{r.current?.contains(e.target)||(n.value=!1)
}
;return document.addEventListener(`pointerdown`,e),document.addEventListener(`focusin`,e),()=>{document.removeEventListener(`pointerdown`,e),document.removeEventListener(`focusin`,e)
}},[]);
let o=e=>()=>{n.value=!1,e()
}
;return G(`div`,{class:`menu`,ref:r,onKeyDown:e=>{e.key===`Escape`&&n.value&&(e.stopPropagation(),n.value=!1,r.current?.querySelector(`button`)?.focus())
},children:[G(q,{bare:!0,iconLabel:J(`menu.open`),icon:ml,"aria-expanded":n.value,onClick:()=>{n.value=!n.value
}}),G(`div`,{class:`items`,hidden:!n.value,children:[G(q,{bare:!0,icon:iu,onClick:o(()=>i&&cv(i,t)),children:J(`menu.save`)}),G(q,{bare:!0,icon:du,"aria-pressed":a0.value,onClick:()=>{a0.value=!a0.value
},children:[J(`menu.sound`),a0.value?G(hl,{}):null]}),r_.value&&!e.ended.value&&G(q,{bare:!0,id:`notify`,icon:ou,"aria-pressed":a,onClick:()=>e.push.toggle(),children:[J(`notify.button`),a?G(hl,{}):null]}),e.ended.value?G(q,{bare:!0,icon:ou,onClick:o(()=>e.startOver()),children:J(`menu.new`)}):G(q,{bare:!0,id:`end`,icon:au,onClick:o(()=>e.conversation.value?.close()),children:J(`menu.end`)})]})]})}
function hy({chat:e,service:{value:t}}){let n=W.title||ov(W.service,t?.title)
,r=e.view.value!==`talk`
,i=e.unread.count.value
;document.title=i?`(${i}) ${n}`:n;
let a=e.unread.preview.value
,o=a&&!lg.value&&!$.value&&od(a)
;A(()=>X(`unread`,{count:i}),[i]),A(()=>{document.documentElement.classList.toggle(`peeks`,!!o),X(`peek`,{on:!!o})
},[!!o]);
let s=iv.value
;A(()=>t?.resume_by_identity?s?.followEarlier(e):void 0,[s]);
let c=s?.hasContent(t)?s.Home:void 0
,l=!!c&&e.view.value===`form`&&!e.wantsForm.value
;{let e=l
,t=j(e)
;at(()=>{t.current!==e&&document.hasFocus()&&(!e||matchMedia(`(pointer: fine)`).matches)&&document.querySelector(e?`#search, #write`:`#first`)?.focus(),t.current=e
},[e])
}let u=e.ended.value?!!c||!!(t?.resume_by_identity&&Y.value.token):!!c&&!l&&e.view.value===`form`
;return $.value?G(_y,{chat:e}):o?G(e2,{name:e.model.value?.party(a.by)?.nick??``,text:o,onClose:()=>e.unread.preview.value=void 0}):G(`main`,{class:r?`chat greets`:`chat`,onKeyDown:e=>{e.key===`Escape`&&X(`close`)
},children:[G(py,{chat:e,title:n,logo:t?.appearance?.logo,onBack:u?()=>{e.ended.value&&e.startOver(),e.wantsForm.value=!1
}:void 0}),r&&G(t2,{service:t}),c&&G(c,{chat:e,hasSearch:!!t?.articles,hidden:!l},`home ${e.model.value?.session}`),G(ny,{chat:e,service:t,hidden:!r||l},e.model.value?.session),G(uy,{chat:e,title:n,hasPreview:!!t?.typing_preview})]})}
var gy=F(!ll)
;setTimeout(()=>gy.value=!0,3e3);
function _y({chat:e}){let t=e&&gy.value
;return G(`main`,{class:`chat prompt`,children:[G(`p`,{role:`status`,children:J(t?e.ended.value===`token`?`refused.gone`:`locked.signIn`:`line.connecting`)}),t&&G(q,{onClick:_1,children:J(`menu.new`)}),ll&&G(q,{onClick:()=>X(`close`),children:J(`menu.close`)})]})}
function e2({name:e,text:t,onClose:n}){return G(`div`,{class:`peek`,children:[G(pu,{name:e,highlighted:!0}),G(`button`,{type:`button`,class:`said`,"aria-label":J(`peek.open`),onClick:()=>X(`open`),children:[G(`b`,{dir:`auto`,children:e}),G(`span`,{dir:`auto`,children:pp(t)})]}),G(q,{bare:!0,iconLabel:J(`menu.close`),icon:au,onClick:n})]})}
function t2({service:e}){var t
;let n=e?.open===!1
,r=pv(e)
;return G(`div`,{class:`hello`,children:[G(`h2`,{dir:`auto`,children:r?J(`form.leave`):n?(t=e.opens_at)?hi(Date.now(),t)===0?J(`form.opensToday`,{time:H(t)}):J(`form.opens`,{day:gi(t),time:H(t)}):J(`form.closed`):e?.appearance?.headline||J(`form.hello`)}),r&&G(`p`,{children:_0(e?.opens_at)}),e?.greeting&&!n&&G(`p`,{dir:`auto`,children:e.greeting}),G(`svg`,{class:`wave`,viewBox:`0 0 400 26`,preserveAspectRatio:`none`,"aria-hidden":`true`,children:G(`path`,{d:`M0 12c50 0 50 8 100 8s50-12 100-12 50 10 100 10 50-8 100-8v16H0z`})})]})}
var n2=[1,2,3,4,5]
;function r2(e){let t=this.length-1
;for(;t>=0&&!e(this[t],t,this);)--t;
return t}
function i2(e){return this[this.findLastIndex(e)]}
for(let[e,t]
of Object.entries({findLast:i2,findLastIndex:r2}))e in Array.prototype||Object.defineProperty(Array.prototype,e,{value:t,writable:!0,configurable:!0});
var a2=F(null)
,o2=document.documentElement
;o2.classList.toggle(`framed`,ll),[`light`,`dark`].includes(W.theme)&&o2.classList.add(W.theme);
function s2(){let e=W.theme?W.theme===`dark`:c2.matches
,t=W.accent||a2.value?.appearance?.accent||``
;o2.style.cssText=``;
for(let[n,r]
of Object.entries(la(t,e)??{}))o2.style.setProperty(n,r)
}
var c2=matchMedia(`(prefers-color-scheme: dark)`)
;c2.addEventListener(`change`,s2),L(s2);
var l2=document.getElementById(`page`)
,u2=async function(e,t){let n=function(e,t){for(let n
 of e){let e=n.toLowerCase().split(/[-_]/)[0]??``
;if(t.includes(e))return e}return`en`}([fr.peek()??``,...e],t)
;mr=n;
try{await Promise.all(hr.map(e=>e(n)))
}catch{await Promise.all(hr.map(e=>e(`en`)))
}z.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=z.value,document.documentElement.dir=pr.includes(n)?`rtl`:`ltr`
}(ol,oi)
,d2=e=>(a2.value=e,e?.track_page&&X(`track`),i_(e),av(e))
,f2=W.service===`_preview`?function(e){addEventListener(`message`,({source:t,data:n})=>sl&&t===parent&&n?.holdfast===`preview`&&e(n.service)),addEventListener(`submit`,e=>{e.preventDefault(),e.stopPropagation()
},!0)
}(d2):Q.service(W.language||navigator.language).catch(()=>null).then(d2)
;o2.classList.add(`early`),Promise.race([Promise.all([u2,f2]),new Promise(e=>setTimeout(e,500))]).then(()=>o2.classList.remove(`early`)),window.addEventListener(`hashchange`,()=>location.reload());
var p2=()=>{(document.hasFocus()&&document.activeElement===document.body&&matchMedia(`(pointer: fine)`).matches?[...document.querySelectorAll(`#text, #first, #search`)]:[]).find(e=>e.offsetParent)?.focus()
}
;window.addEventListener(`focus`,p2),l2&&W.rate?fe(G(function({link:{session:e,token:t},service:{value:n}}){let r=R(``)
,i=R(n2.find(e=>e===W.score))
,a=rd(Z,`draft.invited.${e}/comment`)
;(r.value===`survey.done`||r.value===`survey.used`)&&(a.value=``);
let o=R(!1)
,s=n=>ro(()=>Q.call(`POST /v1/sessions/{session}/rating`,{path:{session:e},body:{token:t,...n}}))
,c=e=>{r.value||=e instanceof U&&e.code===`session_closed`?`survey.used`:`emails.failed`
}
;return A(()=>void s({}).catch(c),[]),document.title=W.title||ov(W.service,n?.title),G(`main`,{class:`chat prompt`,children:[G(`h1`,{dir:`auto`,children:document.title}),G(`p`,{role:`status`,children:J(r.value||`survey.rating`)}),!r.value&&G(`form`,{class:`comment`,onSubmit:e=>{if(e.preventDefault(),!i.value)return;o.value=!0;
let t=String(new FormData(e.currentTarget).get(`comment`))
;s({score:i.value,comment:t}).then(()=>r.value=`survey.done`,c)
},children:[G(`div`,{class:`stars`,role:`group`,"aria-label":J(`survey.rating`),children:n2.map(e=>G(q,{bare:!0,icon:uu,iconLabel:J(`survey.stars`,{count:e,all:n2.length}),"aria-pressed":e===i.value,onClick:()=>i.value=e},e))}),G(fu,{label:J(`survey.comment`),hint:J(`form.optional`),name:`comment`,lines:3,maxLength:1e3,value:a.value,onInput:({currentTarget:e})=>a.value=e.value}),G(q,{type:`submit`,primary:!0,disabled:!i.value||o.value,children:J(`write.send`)})]})]})},{link:W.rate,service:a2}),l2):l2&&(W.notify||W.unsubscribe)?fe(G(function({service:{value:e}}){let t=R(`ask`)
,{unsubscribe:n}=W
,r=n?`emails`:`notify`
,i=W.title||ov(W.service,e?.title)
,a=async()=>{if(!n)return r_.value?.subscribeForOpener(e?.vapid_key??``);let{session:t,token:r}=n
;await ro(()=>Q.call(`POST /v1/sessions/{session}/unsubscribe`,{path:{session:t},query:{token:r}}))
}
;return document.title=i,G(`main`,{class:`chat prompt`,children:[G(`h1`,{dir:`auto`,children:i}),G(`p`,{role:`status`,children:J(`${r}.${t.value}`)}),G(q,{primary:!0,hidden:t.value===`done`,disabled:!n&&!r_.value,onClick:()=>a().then(()=>t.value=`done`,()=>t.value=`failed`),children:J(`${r}.button`)})]})},{service:a2}),l2):l2&&__.subscribe(e=>e?function(e){let[t,n]=[new rv(a2),e1.peek()]
;e1.subscribe(r=>{r>n&&t.reset(),fe(G(hy,{chat:t,service:a2},r),e),p2()
}),L(()=>X(`talking`,{on:!!t.model.value&&!t.ended.value})),L(()=>X(`kept`,{on:t.mayGetReply.value}))
}(l2):fe(G(_y,{}),l2)),async function(){ll&&_c.set(`hasWidget`,!0);
let e=Q.owner()
;mg(async t=>{await e,h1.check();
let n=`at`in t&&t.at||Date.now()
,r=!o1(n,n1)&&!o1(n,Z.get(`resetAt`)??0)
;t.holdfast===`shown`&&(t1=!1),t.holdfast===`reset`&&function(e){m1(),e!==Z.get(`resetAt`)&&(u_(()=>!0),Z.set(`resetAt`,e),h1.announce(h_)),X(`reset`)
}(n),t.holdfast===`identify`&&r&&function(e,t){let[n,r]=[r1(e.token),a1(W.service)]
,i=n&&r&&n!==r
,a=Z.get(g_)?.at??0
;if(i&&o1(t,a))return n1=a,m1();if(n&&i1()&&n!==i1()&&m1(),Y.value={...Y.value,...e},!n)return;let o=i?u_(e=>a1(e)===r||e.startsWith(`invited.`)):[]
;Z.set(g_,{hash:n,at:o1(t,a)?a:t});
for(let e
 of o)h1.announce(e);
n===$.peek()&&($.value=``)
}(gg(t.known),n),t.holdfast===`set`&&r&&(fg.value={...fg.value,...gg(t.data)}),t.holdfast===`reset`&&X(`customer`,{hash:``}),t.holdfast===`identify`&&t.known?.token&&X(`customer`,{hash:r1(`${t.known.token}`)}),g1()
}),X(`ready`),await e,g1()
}();
export{F as C,A as E,L as S,j as T,gi as _,ag as a,R as b,sp as c,fl as d,tu as f,uc as g,W as h,J as i,q as l,G as m,lg as n,_h as o,pl as p,Y as r,dp as s,Q as t,ou as u,H as v,ot as w,I as x,z as y};