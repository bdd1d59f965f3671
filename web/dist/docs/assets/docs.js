var U
,W
,G
,K
,i
,a
,o
,s
,c
,l
,u=Symbol.for(`pv`)
,d={}
,f=[]
,p=/^m(i|n|o|s|text|space)$/
,m=Array.isArray
,h=f.slice
,g=Object.assign
;function _(e){e&&e.parentNode&&e.remove()
}
function v(e,t,n,r,i){var a={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:u,__v:i||++W,__i:-1,__u:0}
;return!i&&U.vnode&&U.vnode(a),a}
function y(e){return e.children}
function b(e,t){this.props=e,this.context=t,this.__g=0
}
function x(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&x(e.__,e.__i+1)}
function S(e){(8&e.__g||(e.__g|=8,G.push(e),i++))&&K==U.debounceRendering||((K=U.debounceRendering)||queueMicrotask)(C)
}
function C(){try{for(var e
,t
,n
,r
,o
,s
,c
,l=1
;G.length;)if(U.__k&&U.__k(),G.length>l&&G.sort(a),e=G.shift(),l=G.length,e&&8&e.__g&&(o=e.__P)&&(r=(t=e.__v).__e,s=[],c=[],(n=g({constructor:u},t)).__v=t.__v+1,U.vnode&&U.vnode(n),j(o,n,t,e.__n,o.namespaceURI,32&t.__u?[r]:null,s,r||x(t),32&t.__u,c),n.__v=t.__v,n.__.__k[n.__i]=n,P(s,n,c),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(e){return e&&(n.__e=e.__e)})
}finally{(i=G.length)&&(K||queueMicrotask)(C)
}}
function w(e,t,n,r,i,a,o,s,c,l,u){var p
,h
,g
,_
,v
,y
,b
,x=r.__k||f
;for(m(t)||(t=[t]),c=T(n,t,x,c,y=t.length),p=0;p<y;p++)(g=n.__k[p])!=null&&(h=~g.__i&&x[g.__i]||d,g.__i=p,b=j(e,g,h,i,a,o,s,c,l,u),_=g.__e,(h.ref!=g.ref||8&h.__u)&&(h.ref&&F(h.ref,null,g,h),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==h.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=E(g,c,e,!h.__v),h.__&&(h.__=h.__e=null),g.__u&=-21);
return n.__e=v,c}
function T(e,t,n,r,i){var a
,o
,s
,c
,l
,d
,f
,p
,h
,g=n.length
,_=g
,b=0
,S=0
,C=e.__k=Array(i)
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=C[a]=v(null,o):m(o)?o=C[a]=v(y,{children:o}):o.constructor===u&&o.__b?o=C[a]=v(o.type,o.props,o.key,o.ref,o.__v):C[a]=o,c=a+b,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=D(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?b--:l==c+1?b++:l!=c&&(l>c?b--:b++,S=1)):(~l||(i>g?b--:i<g&&b++),typeof o.type!=`function`&&(o.__u|=4))):C[a]=null;
if(S){for(d=[],f=[],a=0;a<i;a++)if((o=C[a])&&16&o.__u){for(b=0,p=d.length;b<p;)d[h=b+p>>1]<o.__i?b=h+1:p=h;
d[b]=o.__i,f[a]=b+1
}for(b=d.length;a--;)f[a]&&(f[a]==b?b--:C[a].__u|=4)
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=x(s)),I(s,s));
return r}
function E(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=E(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=x(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function D(e,t,n,r){var i
,a=e.key
,o=e.type
,s=t[n]
,c=s&&!(2&s.__u)
;if(s===null&&a==null||c&&a==s.key&&o==s.type)return n;if(r>+!!c){for(i=n-1;i>=0;i--)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i;for(i=n+1;i<t.length;i++)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i}return-1}
function O(e,t,n){n??=``,t[0]==`-`?e.setProperty(t,n):e[t]=n
}
function k(e,t,n,r,i){var a
,o
;if(t==`style`){if(typeof n==`string`)e.style.cssText=n;
else{if(typeof r==`string`&&(e.style.cssText=r=``),r)for(t in r)n&&t in n||O(e.style,t);
if(n)for(t in n)r&&n[t]===r[t]||O(e.style,t,n[t])
}}else if(t[0]==`o`&&t[1]==`n`)typeof n!=`function`&&(n=null),(e.__e||={})[t]=n,n&&typeof r==`function`||(o=l[t]||(l[t]=A(t)),(e.__a||={})[t]=c,a=t!=(t=t.replace(s,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function A(e){return function(t){var n=this.__e
;if(n){if(n=n[e],t[o]==null)t[o]=c++;
else if(t[o]<this.__a[e])return;return n(U.event?U.event(t):t)}}}
function j(e,t,n,r,i,a,o,s,c,l){var d
,p
,m
,h
,v
,S
,C
,T
,E
,D
,O
,k
,A
,j
,P
,F
,L
,R
,z=t.type
;if(t.constructor!==u)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,p=a=[],d.nodeType==8?s=M(d,a):a.push(d),s=a[0]||s),(d=U.__b)&&d(t);
e:if(typeof z==`function`){m=o.length;
try{if(T=t.props,E=(d=z.prototype)&&d.render,D=(d=z.contextType)&&r[d.__c],O=d?D?D.props.value:d.__:r,(h=n.__c)?(t.__c=h,2&h.__g&&(h.__g|=1)):(E?t.__c=h=new z(T,O):(t.__c=h=new b(T,O),h.constructor=z,h.render=te),D&&D.sub(h),h.state||(h.state={}),h.__n=r,h.__g|=8,h.__h=[],h.__k=[]),E&&(h.__s||(h.__s=h.state),z.getDerivedStateFromProps&&(h.__s==h.state&&(h.__s=g({},h.__s)),g(h.__s,z.getDerivedStateFromProps(T,h.__s)))),v=h.props,S=h.state,h.__v=t,n.__c){if(T!==v&&E&&!z.getDerivedStateFromProps&&h.componentWillReceiveProps&&h.componentWillReceiveProps(T,O),t.__v==n.__v&&!(8&h.__g)||!(4&h.__g)&&h.shouldComponentUpdate&&!1===h.shouldComponentUpdate(T,h.__s,O)){t.__v!=n.__v&&(h.props=T,h.state=h.__s,h.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(e){e&&(e.__=t)
}),f.push.apply(h.__h,h.__k),h.__k=[],h.__h.length&&o.push(h),s=x(n);
break e}h.componentWillUpdate&&h.componentWillUpdate(T,h.__s,O),E&&h.componentDidUpdate&&h.__h.push(function(){h.componentDidUpdate(v,S,C)
})
}else E&&!z.getDerivedStateFromProps&&h.componentWillMount&&h.componentWillMount(),E&&h.componentDidMount&&h.__h.push(h.componentDidMount);
h.context=O,h.props=T,h.__P=e,h.__g&=-5,k=U.__r,A=E?1:25;
do h.__g&=-9,k&&k(t),d=h.render(h.props,h.state=h.__s,h.context);
while(8&h.__g&&--A);E&&(f.push.apply(h.__h,h.__k),h.__k=[]),h.state=h.__s,h.getChildContext&&(r=g({},r,h.getChildContext())),E&&n.__c&&h.getSnapshotBeforeUpdate&&(C=h.getSnapshotBeforeUpdate(v,S)),j=d&&d.type===y&&d.key==null?d.props.children:d,T.__P&&(d=s,i=(e=T.__P).namespaceURI,c=a=null,n.props&&n.props.__P!=e&&(n.__k.some(function(e){e&&I(e,e)
}),n.__k=null),s=n.__k&&x(n,0)),s=w(e,j,t,n,r,i,a,o,s,c,l),T.__P&&(t.__e=null,s=d),t.__u&=-161,p&&p.some(_),h.__h.length&&o.push(h),1&h.__g&&(h.__g&=-4)
}catch(e){if(o.length=m,t.__v=null,c||a){if(e&&e.then){if(t.__u|=128|c,a){for(~(L=a.indexOf(s||void 0))||(L=a.length);(R=a[L-1])&&R.nodeType==8;)L--;
for(;L<a.length;L++)if(R=a[L]){if(a[L]=null,P){if(R==F)break}else{if(R.nodeType!=8)break;R.data.startsWith(`$s`)&&(F=M(P=R))
}}}if(!P){for(;s&&s.nodeType==8&&s.nextSibling;)s=s.nextSibling;
P=s
}(d=M(P=t.__c.__z||(t.__c.__z=P)))?(t.__e=P,s=d):t.__e=s,s&&=s.nextSibling
}else a&&a.some(_)
}else t.__e=n.__e;
t.__k||=n.__k||[],t.__k.some(function(e){e&&(e.__=t)
}),e&&e.then||N(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),U.__e(e,t,n)
}}else s=t.__e=ee(n.__e,t,n,r,i,a,o,c,l,e);
return(d=U.diffed)&&d(t),s}
function M(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function N(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(N))
}
function P(e,t,n){for(var r=0
;r<n.length;)F(n[r++],n[r++],n[r++]);
U.__c&&U.__c(t,e),e.some(function(t){try{e=t.__h,t.__h=[],e.some(function(e){e.call(t)
})
}catch(e){U.__e(e,t.__v)
}})
}
function ee(e,t,n,r,i,a,o,s,c,l){var u
,f
,m
,g
,v
,y
,b
,S
,C=n.props||d
,T=t.props
,E=t.type
;if(E==`svg`?i=`http://www.w3.org/2000/svg`:E==`math`?i=`http://www.w3.org/1998/Math/MathML`:i||=`http://www.w3.org/1999/xhtml`,a){for(u=0;u<a.length;u++)if((v=a[u])&&(E?v.localName==E:v.nodeType==3)){e=v,a[u]=null;
break}}if(!e){if(S=l.ownerDocument||document,!E)return S.createTextNode(T);e=S.createElementNS(i,E,T.is?T:l),s&&=(U.__m&&U.__m(t,a),!1),a=null
}if(E){if(l=E==`template`&&e.content||e,a=E==`textarea`&&T.defaultValue!=null?null:a&&h.call(l.childNodes),!s&&a)for(C={},u=0;u<e.attributes.length;u++)C[(v=e.attributes[u]).name]=v.value;
for(u in C)v=C[u],u==`dangerouslySetInnerHTML`?m=v:u==`children`||u in T||u==`value`&&`defaultValue`in T||u==`checked`&&`defaultChecked`in T||k(e,u,null,v,i);
for(u in T)v=T[u],u==`children`?g=v:u==`dangerouslySetInnerHTML`?f=v:u==`value`?y=v:u==`checked`?b=v:s&&typeof v!=`function`||C[u]===v||k(e,u,v,C[u],i);
f?(s||m&&(f.__html==m.__html||f.__html==e.innerHTML)||(e.innerHTML=f.__html),t.__k=[]):(m&&(e.textContent=``),(E==`foreignObject`||i==`http://www.w3.org/1998/Math/MathML`&&p.test(E))&&(i=`http://www.w3.org/1999/xhtml`),w(l,g,t,n,r,i,a,o,a?a[0]:n.__k&&x(n,0),s,c),a&&a.some(_)),s&&E!=`textarea`||(u=`value`,E==`progress`&&y==null?e.removeAttribute(u):y==null||y===e[u]&&(E!=`progress`||y)||k(e,u,y,C[u],i),u=`checked`,b!=null&&b!=e[u]&&k(e,u,b,C[u],i))
}else C===T||s&&e.data==T||(e.data=T);
return e}
function F(e,t,n,r){try{typeof e==`function`?t?t.__x=e(t)||1:(r&&=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t==`function`?t():e(null)):e.current=t
}catch(e){U.__e(e,n)
}}
function I(e,t,n){var r
,i
,a
,o
;if(U.unmount&&U.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||F(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()
}catch(e){U.__e(e,t)
}r.__P=r.__n=null
}if(r=e.__k)for(o=0;o<r.length;o++)r[o]&&I(r[o],t,typeof e.type!=`function`||n&&!e.props.__P);
n||((r=e.__c)&&(r=r.__z)&&(i=M(r,a=[]))&&(r==e.__e&&a.some(_),_(i),_(r)),_(e.__e)),e.__e=e.__c=e.__=null
}
function te(e,t,n){return this.constructor(e,n)}
U={__e:function(e,t,n,r){for(var a
,o
,s
;t=t.__;)if((a=t.__c)&&(t=a.__v)&&!(1&a.__g)){a.__g|=4;
try{if((s=(o=a.constructor)&&o.getDerivedStateFromError)&&a.setState(o.getDerivedStateFromError(e)),a.componentDidCatch&&(a.componentDidCatch(e,r||{}),s=1),s&&8&a.__g)return void(a.__g|=2)}catch(t){e=t
}}throw i=0,e}},W=0,b.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=g({},this.state)),typeof e==`function`&&(e=e(g({},n),this.props)),e&&(g(n,e),this.__v&&(t&&this.__k.push(t),S(this)))
},b.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),S(this))
},b.prototype.render=y,G=[],i=0,a=function(e,t){return e.__v.__b-t.__v.__b},o=Symbol(),s=/(PointerCapture)$|Capture$/i,c=0,l={};
function L(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var R=e=>20+Math.random()*Math.min(4e3,100*2**e)
,z=e=>new Promise(t=>setTimeout(t,e))
,B=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,V=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return(e=>e===0||e===429||e>=500)(this.status)}
}
,H=6e5
;function ne(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var e=class{constructor(e){this.clock=new B,this.turn=0,this.uid=()=>L(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?re(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(ne(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new V(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=function(e){try{return e?JSON.parse(e):null}catch{return null}}(p)
;if(f.ok)return v;throw new V(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:H}
,a={id:this.uid(),...t().query}
;return ie(()=>r.signal?.aborted?function(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
,re=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;async function ie(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof V)||!e.retryable)throw e;t(e),await z(Math.max(e.retryAfterMs,R(n)))
}}
var t=import.meta.url
,{clock:n,request:r}=new e({urls:[new URL(`..`,t).href]})
,q=e=>e?.$ref?.split(`/`).pop()??``
;function J(e,t){if(!e)return``;let n=t[q(e)]
;return e.$ref?n?.type===`string`?J(n,t):q(e):e.enum?e.enum.map(e=>`\`${e}\``).join(` or `):e.oneOf?e.oneOf.flatMap(e=>e.type===`null`?[]:J(e,t)).join(` or `):e.type===`array`?`list of ${J(e.items,t)}`:[e.type].flat().filter(e=>e&&e!==`null`).join(` or `)||`any`}
var ae=Symbol.for(`pv`)
,oe=0
;function Y(e,t,n,r,i,a){t||={};
var o
,s
,c=t
;if(`ref`in c&&typeof e!=`function`)for(s in c={},t)s==`ref`?o=t[s]:c[s]=t[s];
var l={type:e,props:c,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:ae,__v:--oe,__i:-1,__u:0}
;return(i||a)&&(l.__source=i,l.__self=a),U.vnode&&U.vnode(l),l}
var X=({text:e=``})=>Y(y,{children:e.split("`").map((e,t)=>t%2?Y(`code`,{children:e},t):e)})
;function Z({heads:e,rows:t}){return Y(`table`,{children:[Y(`thead`,{children:Y(`tr`,{children:e.map(e=>Y(`th`,{children:e},e))})}),Y(`tbody`,{children:t.map(e=>Y(`tr`,{children:e.map((e,t)=>Y(`td`,{children:Y(X,{text:e})},t))},e[0]))})]})}
function Q({schema:e,schemas:t}){let n=t[q(e)]??e
,r=Object.entries(n.properties??{}).map(([e,r])=>[e,J(r,t),n.required?.includes(e)?`yes`:`no`,r.description??``])
;return r.length?Y(Z,{heads:[`Field`,`Type`,`Required`,`Description`],rows:r}):Y(`p`,{children:Y(X,{text:J(e,t)})})}
function se({name:e,operation:t,schemas:n}){let r=(t.parameters??[]).map(e=>[e.name,e.in,J(e.schema,n),e.description??``])
,i=t.requestBody?.content?.[`application/json`]?.schema
;return Y(`details`,{children:[Y(`summary`,{children:[Y(`code`,{children:e}),` `,Y(X,{text:t.summary})]}),t.description&&Y(`p`,{children:Y(X,{text:t.description})}),!!t.security?.length&&Y(`p`,{children:[`Requires the header `,Y(`code`,{children:`Authorization: Bearer TOKEN`}),`.`]}),r.length>0&&Y(`h3`,{children:`Parameters`}),r.length>0&&Y(Z,{heads:[`Name`,`In`,`Type`,`Description`],rows:r}),i&&Y(`h3`,{children:`Request body`}),i&&Y(Q,{schema:i,schemas:n}),Y(`h3`,{children:`Responses`}),Object.entries(t.responses??{}).map(([e,t])=>{let r=t.content?.[`application/json`]?.schema
;return Y(`div`,{children:[Y(`p`,{children:[Y(`b`,{children:e}),` `,t.description]}),r&&Y(Q,{schema:r,schemas:n})]},e)})]})}
var $=document.getElementById(`page`)
,ce=await r(`GET /openapi.json`)
;$&&function(e,t){var n
,r
,i
,a
;U.__&&U.__(e,t),t.nodeType==9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=v(y,{children:[e]}),i=[],a=[],j(t,t.__k,r||d,d,t.namespaceURI,r?null:t.firstChild?h.call(t.childNodes):null,i,r?r.__e:t.firstChild,n,a),P(i,t.__k,a),t.__k.props.children=null
}(Y(function({api:e}){let t=e.components?.schemas??{}
;return Y(`main`,{children:[Y(`h1`,{children:[e.info.title,` `,e.info.version]}),Y(`p`,{class:`about`,children:Y(X,{text:e.info.description})}),[...function(e){let t=new Map
;for(let[n,r]
of Object.entries(e.paths))for(let[e,i]
of Object.entries(r)){let r=i.tags?.[0]??`other`
;t.set(r,[...t.get(r)??[],{name:`${e.toUpperCase()} ${n}`,operation:i}])
}return t}(e)].map(([e,n])=>Y(`section`,{children:[Y(`h2`,{children:e}),n.map(e=>Y(se,{...e,schemas:t},e.name))]},e))]})},{api:ce}),$);
