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
,u=Symbol.for(`pv`)
,d={}
,f=[]
,p=/^m(i|n|o|s|text|space)$/
,m=Array.isArray
,h=f.slice
,g=Object.assign
;function _(e){e&&e.parentNode&&e.remove()
}
function v(n,r,i,a,o){var s={type:n,props:r,key:i,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:u,__v:o||++t,__i:-1,__u:0}
;return!o&&e.vnode&&e.vnode(s),s}
function y(e){return e.children}
function b(e,t){this.props=e,this.context=t,this.__g=0
}
function x(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&x(e.__,e.__i+1)}
function S(t){(8&t.__g||(t.__g|=8,n.push(t),i++))&&r==e.debounceRendering||((r=e.debounceRendering)||queueMicrotask)(C)
}
function C(){try{for(var t
,o
,s
,c
,l
,d
,f
,p=1
;n.length;)if(e.__k&&e.__k(),n.length>p&&n.sort(a),t=n.shift(),p=n.length,t&&8&t.__g&&(l=t.__P)&&(c=(o=t.__v).__e,d=[],f=[],(s=g({constructor:u},o)).__v=o.__v+1,e.vnode&&e.vnode(s),j(l,s,o,t.__n,l.namespaceURI,32&o.__u?[c]:null,d,c||x(o),32&o.__u,f),s.__v=o.__v,s.__.__k[s.__i]=s,P(d,s,f),o.__=o.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
}finally{(i=n.length)&&(r||queueMicrotask)(C)
}}
function w(e,t,n,r,i,a,o,s,c,l,u){var p
,h
,g
,_
,v
,y
,b
,x=r.__k||f
;for(m(t)||(t=[t]),c=T(n,t,x,c,y=t.length),p=0;p<y;p++)(g=n.__k[p])!=null&&(h=~g.__i&&x[g.__i]||d,g.__i=p,b=j(e,g,h,i,a,o,s,c,l,u),_=g.__e,(h.ref!=g.ref||8&h.__u)&&(h.ref&&I(h.ref,null,g,h),g.ref&&u.push(g.ref,g.__c||_,g)),v||=_,!(4&g.__u)||g.__v&&c&&c==h.__e&&typeof g.type==`function`?typeof g.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=E(g,c,e,!h.__v),h.__&&(h.__=h.__e=null),g.__u&=-21);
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
}if(_)for(a=0;a<g;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=x(s)),L(s,s));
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
function A(t){return function(n){var r=this.__e
;if(r){if(r=r[t],n[o]==null)n[o]=c++;
else if(n[o]<this.__a[t])return;return r(e.event?e.event(n):n)}}}
function j(t,n,r,i,a,o,s,c,l,d){var p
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
,I
,z
,B
,V
,H=n.type
;if(n.constructor!==u)return null;128&r.__u&&(l=32&r.__u,p=r.__c.__z)&&(n.__u|=l,m=o=[],p.nodeType==8?c=M(p,o):o.push(p),c=o[0]||c),(p=e.__b)&&p(n);
e:if(typeof H==`function`){h=s.length;
try{if(E=n.props,D=(p=H.prototype)&&p.render,O=(p=H.contextType)&&i[p.__c],k=p?O?O.props.value:p.__:i,(v=r.__c)?(n.__c=v,2&v.__g&&(v.__g|=1)):(D?n.__c=v=new H(E,k):(n.__c=v=new b(E,k),v.constructor=H,v.render=R),O&&O.sub(v),v.state||(v.state={}),v.__n=i,v.__g|=8,v.__h=[],v.__k=[]),D&&(v.__s||(v.__s=v.state),H.getDerivedStateFromProps&&(v.__s==v.state&&(v.__s=g({},v.__s)),g(v.__s,H.getDerivedStateFromProps(E,v.__s)))),S=v.props,C=v.state,v.__v=n,r.__c){if(E!==S&&D&&!H.getDerivedStateFromProps&&v.componentWillReceiveProps&&v.componentWillReceiveProps(E,k),n.__v==r.__v&&!(8&v.__g)||!(4&v.__g)&&v.shouldComponentUpdate&&!1===v.shouldComponentUpdate(E,v.__s,k)){n.__v!=r.__v&&(v.props=E,v.state=v.__s,v.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),f.push.apply(v.__h,v.__k),v.__k=[],v.__h.length&&s.push(v),c=x(r);
break e}v.componentWillUpdate&&v.componentWillUpdate(E,v.__s,k),D&&v.componentDidUpdate&&v.__h.push(function(){v.componentDidUpdate(S,C,T)
})
}else D&&!H.getDerivedStateFromProps&&v.componentWillMount&&v.componentWillMount(),D&&v.componentDidMount&&v.__h.push(v.componentDidMount);
v.context=k,v.props=E,v.__P=t,v.__g&=-5,A=e.__r,j=D?1:25;
do v.__g&=-9,A&&A(n),p=v.render(v.props,v.state=v.__s,v.context);
while(8&v.__g&&--j);D&&(f.push.apply(v.__h,v.__k),v.__k=[]),v.state=v.__s,v.getChildContext&&(i=g({},i,v.getChildContext())),D&&r.__c&&v.getSnapshotBeforeUpdate&&(T=v.getSnapshotBeforeUpdate(S,C)),P=p&&p.type===y&&p.key==null?p.props.children:p,E.__P&&(p=c,a=(t=E.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&L(e,e)
}),r.__k=null),c=r.__k&&x(r,0)),c=w(t,P,n,r,i,a,o,s,c,l,d),E.__P&&(n.__e=null,c=p),n.__u&=-161,m&&m.some(_),v.__h.length&&s.push(v),1&v.__g&&(v.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(B=o.indexOf(c||void 0))||(B=o.length);(V=o[B-1])&&V.nodeType==8;)B--;
for(;B<o.length;B++)if(V=o[B]){if(o[B]=null,I){if(V==z)break}else{if(V.nodeType!=8)break;V.data.startsWith(`$s`)&&(z=M(I=V))
}}}if(!I){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
I=c
}(p=M(I=n.__c.__z||(n.__c.__z=I)))?(n.__e=I,c=p):n.__e=c,c&&=c.nextSibling
}else o&&o.some(_)
}else n.__e=r.__e;
n.__k||=r.__k||[],n.__k.some(function(e){e&&(e.__=n)
}),t&&t.then||N(n),(p=r.__c)&&p.__v!=n&&((n.__c=p).__v=n),e.__e(t,n,r)
}}else c=n.__e=F(r.__e,n,r,i,a,o,s,l,d,t);
return(p=e.diffed)&&p(n),c}
function M(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function N(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(N))
}
function P(t,n,r){for(var i=0
;i<r.length;)I(r[i++],r[i++],r[i++]);
e.__c&&e.__c(n,t),t.some(function(n){try{t=n.__h,n.__h=[],t.some(function(e){e.call(n)
})
}catch(t){e.__e(t,n.__v)
}})
}
function F(t,n,r,i,a,o,s,c,l,u){var f
,m
,g
,v
,y
,b
,S
,C
,T=r.props||d
,E=n.props
,D=n.type
;if(D==`svg`?a=`http://www.w3.org/2000/svg`:D==`math`?a=`http://www.w3.org/1998/Math/MathML`:a||=`http://www.w3.org/1999/xhtml`,o){for(f=0;f<o.length;f++)if((y=o[f])&&(D?y.localName==D:y.nodeType==3)){t=y,o[f]=null;
break}}if(!t){if(C=u.ownerDocument||document,!D)return C.createTextNode(E);t=C.createElementNS(a,D,E.is?E:u),c&&=(e.__m&&e.__m(n,o),!1),o=null
}if(D){if(u=D==`template`&&t.content||t,o=D==`textarea`&&E.defaultValue!=null?null:o&&h.call(u.childNodes),!c&&o)for(T={},f=0;f<t.attributes.length;f++)T[(y=t.attributes[f]).name]=y.value;
for(f in T)y=T[f],f==`dangerouslySetInnerHTML`?g=y:f==`children`||f in E||f==`value`&&`defaultValue`in E||f==`checked`&&`defaultChecked`in E||k(t,f,null,y,a);
for(f in E)y=E[f],f==`children`?v=y:f==`dangerouslySetInnerHTML`?m=y:f==`value`?b=y:f==`checked`?S=y:c&&typeof y!=`function`||T[f]===y||k(t,f,y,T[f],a);
m?(c||g&&(m.__html==g.__html||m.__html==t.innerHTML)||(t.innerHTML=m.__html),n.__k=[]):(g&&(t.textContent=``),(D==`foreignObject`||a==`http://www.w3.org/1998/Math/MathML`&&p.test(D))&&(a=`http://www.w3.org/1999/xhtml`),w(u,v,n,r,i,a,o,s,o?o[0]:r.__k&&x(r,0),c,l),o&&o.some(_)),c&&D!=`textarea`||(f=`value`,D==`progress`&&b==null?t.removeAttribute(f):b==null||b===t[f]&&(D!=`progress`||b)||k(t,f,b,T[f],a),f=`checked`,S!=null&&S!=t[f]&&k(t,f,S,T[f],a))
}else T===E||c&&t.data==E||(t.data=E);
return t}
function I(t,n,r,i){try{typeof t==`function`?n?n.__x=t(n)||1:(i&&=i.__c||i.__e)&&(n=i.__x)&&(i.__x=null,typeof n==`function`?n():t(null)):t.current=n
}catch(t){e.__e(t,r)
}}
function L(t,n,r){var i
,a
,o
,s
;if(e.unmount&&e.unmount(t),!(i=t.ref)||i.current&&i.current!=t.__e||I(i,null,n,t),i=t.__c){if(i.componentWillUnmount)try{i.componentWillUnmount()
}catch(t){e.__e(t,n)
}i.__P=i.__n=null
}if(i=t.__k)for(s=0;s<i.length;s++)i[s]&&L(i[s],n,typeof t.type!=`function`||r&&!t.props.__P);
r||((i=t.__c)&&(i=i.__z)&&(a=M(i,o=[]))&&(i==t.__e&&o.some(_),_(a),_(i)),_(t.__e)),t.__e=t.__c=t.__=null
}
function R(e,t,n){return this.constructor(e,n)}
e={__e:function(e,t,n,r){for(var a
,o
,s
;t=t.__;)if((a=t.__c)&&(t=a.__v)&&!(1&a.__g)){a.__g|=4;
try{if((s=(o=a.constructor)&&o.getDerivedStateFromError)&&a.setState(o.getDerivedStateFromError(e)),a.componentDidCatch&&(a.componentDidCatch(e,r||{}),s=1),s&&8&a.__g)return void(a.__g|=2)}catch(t){e=t
}}throw i=0,e}},t=0,b.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=g({},this.state)),typeof e==`function`&&(e=e(g({},n),this.props)),e&&(g(n,e),this.__v&&(t&&this.__k.push(t),S(this)))
},b.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),S(this))
},b.prototype.render=y,n=[],i=0,a=function(e,t){return e.__v.__b-t.__v.__b},o=Symbol(),s=/(PointerCapture)$|Capture$/i,c=0,l={};
function z(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var B=e=>20+Math.random()*Math.min(4e3,100*2**e)
,V=e=>new Promise(t=>setTimeout(t,e))
,H=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,U=e=>e===0||e===429||e>=500
,W=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return U(this.status)}
}
,G=6e5
;function K(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var ee=class{constructor(e){this.clock=new H,this.turn=0,this.uid=()=>z(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?ne(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(K(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new W(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=re(p)
;if(f.ok)return v;throw new W(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:G}
,a={id:this.uid(),...t().query}
;return ie(()=>r.signal?.aborted?te():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function te(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var ne=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;function re(e){try{return e?JSON.parse(e):null}catch{return null}}
async function ie(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof W)||!e.retryable)throw e;t(e),await V(Math.max(e.retryAfterMs,B(n)))
}}
var ae=import.meta.url
,{clock:oe,request:se}=new ee({urls:[new URL(`..`,ae).href]})
,q=e=>e?.$ref?.split(`/`).pop()??``
;function J(e,t){if(!e)return``;let n=t[q(e)]
;return e.$ref?n?.type===`string`?J(n,t):q(e):e.enum?e.enum.map(e=>`\`${e}\``).join(` or `):e.oneOf?e.oneOf.flatMap(e=>e.type===`null`?[]:J(e,t)).join(` or `):e.type===`array`?`list of ${J(e.items,t)}`:[e.type].flat().filter(e=>e&&e!==`null`).join(` or `)||`any`}
function ce(e){let t=new Map
;for(let[n,r]
of Object.entries(e.paths))for(let[e,i]
of Object.entries(r)){let r=i.tags?.[0]??`other`
;t.set(r,[...t.get(r)??[],{name:`${e.toUpperCase()} ${n}`,operation:i}])
}return t}
var le=Symbol.for(`pv`)
,ue=0
;function Y(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:le,__v:--ue,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var X=({text:e=``})=>Y(y,{children:e.split("`").map((e,t)=>t%2?Y(`code`,{children:e},t):e)})
;function Z({heads:e,rows:t}){return Y(`table`,{children:[Y(`thead`,{children:Y(`tr`,{children:e.map(e=>Y(`th`,{children:e},e))})}),Y(`tbody`,{children:t.map(e=>Y(`tr`,{children:e.map((e,t)=>Y(`td`,{children:Y(X,{text:e})},t))},e[0]))})]})}
function Q({schema:e,schemas:t}){let n=t[q(e)]??e
,r=Object.entries(n.properties??{}).map(([e,r])=>[e,J(r,t),n.required?.includes(e)?`yes`:`no`,r.description??``])
;return r.length?Y(Z,{heads:[`Field`,`Type`,`Required`,`Description`],rows:r}):Y(`p`,{children:Y(X,{text:J(e,t)})})}
function de({name:e,operation:t,schemas:n}){let r=(t.parameters??[]).map(e=>[e.name,e.in,J(e.schema,n),e.description??``])
,i=t.requestBody?.content?.[`application/json`]?.schema
;return Y(`details`,{children:[Y(`summary`,{children:[Y(`code`,{children:e}),` `,Y(X,{text:t.summary})]}),t.description&&Y(`p`,{children:Y(X,{text:t.description})}),!!t.security?.length&&Y(`p`,{children:[`Requires the header `,Y(`code`,{children:`Authorization: Bearer TOKEN`}),`.`]}),r.length>0&&Y(`h3`,{children:`Parameters`}),r.length>0&&Y(Z,{heads:[`Name`,`In`,`Type`,`Description`],rows:r}),i&&Y(`h3`,{children:`Request body`}),i&&Y(Q,{schema:i,schemas:n}),Y(`h3`,{children:`Responses`}),Object.entries(t.responses??{}).map(([e,t])=>{let r=t.content?.[`application/json`]?.schema
;return Y(`div`,{children:[Y(`p`,{children:[Y(`b`,{children:e}),` `,t.description]}),r&&Y(Q,{schema:r,schemas:n})]},e)})]})}
var $=document.getElementById(`page`)
,et=await se(`GET /openapi.json`)
;$&&function(t,n){var r
,i
,a
,o
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=v(y,{children:[t]}),a=[],o=[],j(n,n.__k,i||d,d,n.namespaceURI,i?null:n.firstChild?h.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),P(a,n.__k,o),n.__k.props.children=null
}(Y(function({api:e}){let t=e.components?.schemas??{}
;return Y(`main`,{children:[Y(`h1`,{children:[e.info.title,` `,e.info.version]}),Y(`p`,{class:`about`,children:Y(X,{text:e.info.description})}),[...ce(e)].map(([e,n])=>Y(`section`,{children:[Y(`h2`,{children:e}),n.map(e=>Y(de,{...e,schemas:t},e.name))]},e))]})},{api:et}),$);
