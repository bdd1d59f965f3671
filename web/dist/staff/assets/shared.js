const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./account-forms.js`,`./defineProperty.js`,`./forms.css`]))=>i.map(i=>d[i])
;var b
,de
,fe
,k
,i
,a
,o
,s
,c
,l
,u
,d
,f=Symbol.for(`pv`)
,p={}
,m=[]
,h=/^m(i|n|o|s|text|space)$/
,g=Array.isArray
,_=m.slice
,v=Object.assign
;function y(e){e&&e.parentNode&&e.remove()
}
function e(e,t,n){var r
,i
,a
,o={}
,s=arguments.length
;for(a in t)a==`key`?r=t[a]:a==`ref`&&typeof e!=`function`?i=t[a]:o[a]=t[a];
return s>2&&(o.children=s>3?_.call(arguments,2):n),x(e,o,r,i,null)}
function x(e,t,n,r,i){var a={type:e,props:t,key:n,ref:r,__k:null,__:null,__b:0,__e:null,__c:null,constructor:f,__v:i||++de,__i:-1,__u:0}
;return!i&&b.vnode&&b.vnode(a),a}
function S(e){return e.children}
function C(e,t){this.props=e,this.context=t,this.__g=0
}
function ee(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&ee(e.__,e.__i+1)}
function w(e){(8&e.__g||(e.__g|=8,k.push(e),a++))&&i==b.debounceRendering||((i=b.debounceRendering)||queueMicrotask)(T)
}
function T(){try{for(var e
,t
,n
,r
,s
,c
,l
,u=1
;k.length;)if(b.__k&&b.__k(),k.length>u&&k.sort(o),e=k.shift(),u=k.length,e&&8&e.__g&&(s=e.__P)&&(r=(t=e.__v).__e,c=[],l=[],(n=v({constructor:f},t)).__v=t.__v+1,b.vnode&&b.vnode(n),O(s,n,t,e.__n,s.namespaceURI,32&t.__u?[r]:null,c,r||ee(t),32&t.__u,l),n.__v=t.__v,n.__.__k[n.__i]=n,se(c,n,l),t.__=t.__e=null,n.__e!=r))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=null,n.__k.some(function(e){return e&&(n.__e=e.__e)})
}finally{(a=k.length)&&(i||queueMicrotask)(T)
}}
function te(e,t,n,r,i,a,o,s,c,l,u){var d
,f
,h
,_
,v
,y
,b
,x=r.__k||m
;for(g(t)||(t=[t]),c=ne(n,t,x,c,y=t.length),d=0;d<y;d++)(h=n.__k[d])!=null&&(f=~h.__i&&x[h.__i]||p,h.__i=d,b=O(e,h,f,i,a,o,s,c,l,u),_=h.__e,(f.ref!=h.ref||8&f.__u)&&(f.ref&&ce(f.ref,null,h,f),h.ref&&u.push(h.ref,h.__c||_,h)),v||=_,!(4&h.__u)||h.__v&&c&&c==f.__e&&typeof h.type==`function`?typeof h.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=E(h,c,e,!f.__v),f.__&&(f.__=f.__e=null),h.__u&=-21);
return n.__e=v,c}
function ne(e,t,n,r,i){var a
,o
,s
,c
,l
,u
,d
,p
,m
,h=n.length
,_=h
,v=0
,y=0
,b=e.__k=Array(i)
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=b[a]=x(null,o):g(o)?o=b[a]=x(S,{children:o}):o.constructor===f&&o.__b?o=b[a]=x(o.type,o.props,o.key,o.ref,o.__v):b[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=D(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>h?v--:i<h&&v++),typeof o.type!=`function`&&(o.__u|=4))):b[a]=null;
if(y){for(u=[],d=[],a=0;a<i;a++)if((o=b[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,d[a]=v+1
}for(v=u.length;a--;)d[a]&&(d[a]==v?v--:b[a].__u|=4)
}if(_)for(a=0;a<h;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=ee(s)),le(s,s));
return r}
function E(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=E(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=ee(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function D(e,t,n,r){var i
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
else if(t[s]<this.__a[e])return;return n(b.event?b.event(t):t)}}}(t)),(e.__a||={})[t]=l,a=t!=(t=t.replace(c,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function O(e,t,n,r,i,a,o,s,c,l){var u
,d
,g
,x
,w
,T
,ne
,E
,D
,re
,O
,se
,ce
,de
,fe
,k
,A
,j
,M=t.type
;if(t.constructor!==f)return null;128&n.__u&&(c=32&n.__u,u=n.__c.__z)&&(t.__u|=c,d=a=[],u.nodeType==8?s=ae(u,a):a.push(u),s=a[0]||s),(u=b.__b)&&u(t);
e:if(typeof M==`function`){g=o.length;
try{if(E=t.props,D=(u=M.prototype)&&u.render,re=(u=M.contextType)&&r[u.__c],O=u?re?re.props.value:u.__:r,(x=n.__c)?(t.__c=x,2&x.__g&&(x.__g|=1)):(D?t.__c=x=new M(E,O):(t.__c=x=new C(E,O),x.constructor=M,x.render=ue),re&&re.sub(x),x.state||(x.state={}),x.__n=r,x.__g|=8,x.__h=[],x.__k=[]),D&&(x.__s||(x.__s=x.state),M.getDerivedStateFromProps&&(x.__s==x.state&&(x.__s=v({},x.__s)),v(x.__s,M.getDerivedStateFromProps(E,x.__s)))),w=x.props,T=x.state,x.__v=t,n.__c){if(E!==w&&D&&!M.getDerivedStateFromProps&&x.componentWillReceiveProps&&x.componentWillReceiveProps(E,O),t.__v==n.__v&&!(8&x.__g)||!(4&x.__g)&&x.shouldComponentUpdate&&!1===x.shouldComponentUpdate(E,x.__s,O)){t.__v!=n.__v&&(x.props=E,x.state=x.__s,x.__g&=-9),t.__e=n.__e,t.__k=n.__k,t.__k.some(function(e){e&&(e.__=t)
}),m.push.apply(x.__h,x.__k),x.__k=[],x.__h.length&&o.push(x),s=ee(n);
break e}x.componentWillUpdate&&x.componentWillUpdate(E,x.__s,O),D&&x.componentDidUpdate&&x.__h.push(function(){x.componentDidUpdate(w,T,ne)
})
}else D&&!M.getDerivedStateFromProps&&x.componentWillMount&&x.componentWillMount(),D&&x.componentDidMount&&x.__h.push(x.componentDidMount);
x.context=O,x.props=E,x.__P=e,x.__g&=-5,se=b.__r,ce=D?1:25;
do x.__g&=-9,se&&se(t),u=x.render(x.props,x.state=x.__s,x.context);
while(8&x.__g&&--ce);D&&(m.push.apply(x.__h,x.__k),x.__k=[]),x.state=x.__s,x.getChildContext&&(r=v({},r,x.getChildContext())),D&&n.__c&&x.getSnapshotBeforeUpdate&&(ne=x.getSnapshotBeforeUpdate(w,T)),de=u&&u.type===S&&u.key==null?u.props.children:u,E.__P&&(u=s,i=(e=E.__P).namespaceURI,c=a=null,n.props&&n.props.__P!=e&&(n.__k.some(function(e){e&&le(e,e)
}),n.__k=null),s=n.__k&&ee(n,0)),s=te(e,de,t,n,r,i,a,o,s,c,l),E.__P&&(t.__e=null,s=u),t.__u&=-161,d&&d.some(y),x.__h.length&&o.push(x),1&x.__g&&(x.__g&=-4)
}catch(e){if(o.length=g,t.__v=null,c||a){if(e&&e.then){if(t.__u|=128|c,a){for(~(A=a.indexOf(s||void 0))||(A=a.length);(j=a[A-1])&&j.nodeType==8;)A--;
for(;A<a.length;A++)if(j=a[A]){if(a[A]=null,fe){if(j==k)break}else{if(j.nodeType!=8)break;j.data.startsWith(`$s`)&&(k=ae(fe=j))
}}}if(!fe){for(;s&&s.nodeType==8&&s.nextSibling;)s=s.nextSibling;
fe=s
}(u=ae(fe=t.__c.__z||(t.__c.__z=fe)))?(t.__e=fe,s=u):t.__e=s,s&&=s.nextSibling
}else a&&a.some(y)
}else t.__e=n.__e;
t.__k||=n.__k||[],t.__k.some(function(e){e&&(e.__=t)
}),e&&e.then||oe(t),(u=n.__c)&&u.__v!=t&&((t.__c=u).__v=t),b.__e(e,t,n)
}}else s=t.__e=function(e,t,n,r,i,a,o,s,c,l){var u
,d
,f
,m
,g
,v
,x
,S
,C=n.props||p
,w=t.props
,T=t.type
;if(T==`svg`?i=`http://www.w3.org/2000/svg`:T==`math`?i=`http://www.w3.org/1998/Math/MathML`:i||=`http://www.w3.org/1999/xhtml`,a){for(u=0;u<a.length;u++)if((g=a[u])&&(T?g.localName==T:g.nodeType==3)){e=g,a[u]=null;
break}}if(!e){if(S=l.ownerDocument||document,!T)return S.createTextNode(w);e=S.createElementNS(i,T,w.is?w:l),s&&=(b.__m&&b.__m(t,a),!1),a=null
}if(T){if(l=T==`template`&&e.content||e,a=T==`textarea`&&w.defaultValue!=null?null:a&&_.call(l.childNodes),!s&&a)for(C={},u=0;u<e.attributes.length;u++)C[(g=e.attributes[u]).name]=g.value;
for(u in C)g=C[u],u==`dangerouslySetInnerHTML`?f=g:u==`children`||u in w||u==`value`&&`defaultValue`in w||u==`checked`&&`defaultChecked`in w||ie(e,u,null,g,i);
for(u in w)g=w[u],u==`children`?m=g:u==`dangerouslySetInnerHTML`?d=g:u==`value`?v=g:u==`checked`?x=g:s&&typeof g!=`function`||C[u]===g||ie(e,u,g,C[u],i);
d?(s||f&&(d.__html==f.__html||d.__html==e.innerHTML)||(e.innerHTML=d.__html),t.__k=[]):(f&&(e.textContent=``),(T==`foreignObject`||i==`http://www.w3.org/1998/Math/MathML`&&h.test(T))&&(i=`http://www.w3.org/1999/xhtml`),te(l,m,t,n,r,i,a,o,a?a[0]:n.__k&&ee(n,0),s,c),a&&a.some(y)),s&&T!=`textarea`||(u=`value`,T==`progress`&&v==null?e.removeAttribute(u):v==null||v===e[u]&&(T!=`progress`||v)||ie(e,u,v,C[u],i),u=`checked`,x!=null&&x!=e[u]&&ie(e,u,x,C[u],i))
}else C===w||s&&e.data==w||(e.data=w);
return e}(n.__e,t,n,r,i,a,o,c,l,e);
return(u=b.diffed)&&u(t),s}
function ae(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function oe(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(oe))
}
function se(e,t,n){for(var r=0
;r<n.length;)ce(n[r++],n[r++],n[r++]);
b.__c&&b.__c(t,e),e.some(function(t){try{e=t.__h,t.__h=[],e.some(function(e){e.call(t)
})
}catch(e){b.__e(e,t.__v)
}})
}
function ce(e,t,n,r){try{typeof e==`function`?t?t.__x=e(t)||1:(r&&=r.__c||r.__e)&&(t=r.__x)&&(r.__x=null,typeof t==`function`?t():e(null)):e.current=t
}catch(e){b.__e(e,n)
}}
function le(e,t,n){var r
,i
,a
,o
;if(b.unmount&&b.unmount(e),!(r=e.ref)||r.current&&r.current!=e.__e||ce(r,null,t,e),r=e.__c){if(r.componentWillUnmount)try{r.componentWillUnmount()
}catch(e){b.__e(e,t)
}r.__P=r.__n=null
}if(r=e.__k)for(o=0;o<r.length;o++)r[o]&&le(r[o],t,typeof e.type!=`function`||n&&!e.props.__P);
n||((r=e.__c)&&(r=r.__z)&&(i=ae(r,a=[]))&&(r==e.__e&&a.some(y),y(i),y(r)),y(e.__e)),e.__e=e.__c=e.__=null
}
function ue(e,t,n){return this.constructor(e,n)}
function t(e,t){var n
,r
,i
,a
;b.__&&b.__(e,t),t.nodeType==9&&(t=t.documentElement),r=(n=e&&32&e.__u)?null:t.__k,t.__k=x(S,{children:[e]}),i=[],a=[],O(t,t.__k,r||p,p,t.namespaceURI,r?null:t.firstChild?_.call(t.childNodes):null,i,r?r.__e:t.firstChild,n,a),se(i,t.__k,a),t.__k.props.children=null
}
function n(e){function t(e){var n
,r
;return this.getChildContext||(n=new Set,(r={})[t.__c]=this,this.getChildContext=function(){return r},this.shouldComponentUpdate=function(e){this.props.value!=e.value&&n.forEach(function(e){e.__g|=4,w(e)
})
},this.sub=function(e){n.add(e);
var t=e.componentWillUnmount
;e.componentWillUnmount=function(){n.delete(e),t&&t.call(e)
}
}),e.children}
return t.__c=`__cC`+d++,t.__=e,t.Provider=(t.Consumer=function(e,t){return e.children(t)}).contextType=t,t}
b={__e:function(e,t,n,r){for(var i
,o
,s
;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;
try{if((s=(o=i.constructor)&&o.getDerivedStateFromError)&&i.setState(o.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),s=1),s&&8&i.__g)return void(i.__g|=2)}catch(t){e=t
}}throw a=0,e}},de=0,fe=function(e){return e!=null&&e.constructor===f},C.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=v({},this.state)),typeof e==`function`&&(e=e(v({},n),this.props)),e&&(v(n,e),this.__v&&(t&&this.__k.push(t),w(this)))
},C.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),w(this))
},C.prototype.render=S,k=[],a=0,o=function(e,t){return e.__v.__b-t.__v.__b},s=Symbol(),c=/(PointerCapture)$|Capture$/i,l=0,u={},d=0;
var r={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,A
,j
,M
,pe=Object.is
,me=0
,he=[]
,ge=[]
,N=b
,_e=N.__r
,et=N.diffed
,tt=N.__c
,nt=N.unmount
;function rt(e){var t=A++
;N.__h&&N.__h(j,t,me||e),me=0;
var n=j.__H||(j.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function it(e){return me=1,function(e,t,n){var r
,i=rt(2)
;return i.t=e,i.__c||(i.__=[tn(void 0,t),function(e){var t=(i.__N||i.__)[0]
,n=i.t(t,e)
;pe(t,n)||(i.__N=[n,i.__[1]],i.__c.setState({}))
}],i.__c=j,j.__f||(j.__f=!0,j.shouldComponentUpdate=(r=j.shouldComponentUpdate,function(e,t,n){var i=this.__H
;if(!i)return!0;var a=!1
,o=this.props!=e
;if(i.__.some(function(e){e.__N&&(a=!0,pe(e.__[0],e.__N[0])||(o=!0))
}),r){var s=r.call(this,e,t,n)
;return a?s||o:s}return!a||o}))),i.__}(tn,e)}
function P(e,t){var n=rt(3)
;!N.__s&&en(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,j.__H.__h.push(n))
}
function at(e,t){var n=rt(4)
;!N.__s&&en(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,j.__h.push(n))
}
function ot(e){return me=5,st(function(){return{current:e}},[])}
function st(e,t){var n=rt(7)
;return en(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function ct(e,t){return me=8,st(function(){return e},t)}
function lt(e){var t=j.context[e.__c]
,n=rt(9)
;return n.c=e,t?(n.__??(n.__=!0,t.sub(j)),t.props.value):e.__}
function ut(){for(var e=rt(11)
,t=j.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}
function dt(e){for(var t
,n=[]
,r=function(){try{gt(t)
}catch(r){e?N.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=ge.shift();)r();
ge=n
}
function ft(){var e
;do for(dt(1);e=he.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(gt),t.__h.some(_t),t.__h=[]
}catch(n){t.__h=[],N.__e(n,e.__v)
}}while(ge.length)}
N.__k=dt,N.__r=function(e){_e&&_e(e);
var t=e.__c
,n=t.__H
;n&&(j==t?t.__h=[]:(n.__h.some(gt),n.__h.some(_t)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),j=t,A=0
},N.diffed=function(e){et&&et(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&ht(he.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),j=null
},N.__c=function(e,t){t.some(function(e){try{e.__h.some(gt),e.__h=e.__h.filter(function(e){return!e.__||_t(e)})
}catch(t){e.__h=[function(){throw t}]
}}),tt&&tt(e,t)
},N.unmount=function(e){nt&&nt(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,ht(ge.push(r))
}else gt(r)
}catch(e){t=e
}}),r.__H=void 0,t&&N.__e(t,r.__v))
};
var pt=typeof requestAnimationFrame==`function`
;function mt(e){var t=function(){clearTimeout(n),pt&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=pt&&requestAnimationFrame(t)
}
function ht(e){e!=1&&M==N.requestAnimationFrame||((M=N.requestAnimationFrame)||mt)(ft)
}
function gt(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function _t(e){e.__c=e.__()
}
function en(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!pe(t,e[n])})}
function tn(e,t){return typeof t==`function`?t(e):t}
var nn=Symbol.for(`preact-signals`)
;function rn(){if(ln>1)ln--;
else{var e
,t=!1
;for((function(){var e=pn
;for(pn=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();cn!==void 0;){var n=cn
;for(cn=void 0,un++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&gn(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(un=0,ln--,t)throw e}}
function an(e){if(ln>0)return e();fn=++dn,ln++;
try{return e()}finally{rn()
}}
var on
,F=void 0
;function sn(e){var t=F
,n=on
;on=F=void 0;
try{return e()}finally{F=t,on=n
}}
var cn=void 0
,ln=0
,un=0
,dn=0
,fn=0
,pn=void 0
,mn=0
;function hn(e){if(F!==void 0){var t=e.n
;if(t===void 0||t.t!==F)return t={i:0,S:e,p:F.s,n:void 0,t:F,e:void 0,x:void 0,r:t},F.s!==void 0&&(F.s.n=t),F.s=t,e.n=t,32&F.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=F.s,t.n=void 0,F.s.n=t,F.s=t),t}}
function I(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
function L(e,t){return new I(e,t)}
function gn(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function _n(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function er(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function tr(e,t){I.call(this,void 0,t),this.x=e,this.s=void 0,this.g=mn-1,this.f=4
}
function nr(e,t){return new tr(e,t)}
function rr(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){ln++;
var n=F
;F=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,ir(e),t}finally{F=n,rn()
}}}
function ir(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,rr(e)
}
function ar(e){if(F!==this)throw Error(`Out-of-order effect`);er(this),F=e,this.f&=-2;
try{8&this.f&&ir(this)
}finally{rn()
}}
function or(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,on&&on.push(this)
}
I.prototype.brand=nn,I.prototype.h=function(){return!0},I.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?sn(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},I.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&sn(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},I.prototype.subscribe=function(e){var t=this
;return sr(function(){var n=t.value
;sn(function(){return e(n)})
},{name:`sub`})},I.prototype.valueOf=function(){return this.value},I.prototype.toString=function(){return this.value+``},I.prototype.toJSON=function(){return this.value},I.prototype.peek=function(){var e=this
;return sn(function(){return e.value})},Object.defineProperty(I.prototype,"value",{get:function(){var e=hn(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(un>100)throw Error(`Cycle detected`);{let e=this
;ln!==0&&un===0&&e.l!==fn&&(e.l=fn,pn={S:e,v:e.v,i:e.i,o:pn})
}this.v=e,this.i++,mn++,ln++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{rn()
}}}}),tr.prototype=new I,tr.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===mn))return!0;if(this.g=mn,this.f|=1,this.i>0&&!gn(this))return this.f&=-2,!0;var e=F
;try{_n(this),F=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return F=e,er(this),this.f&=-2,!0},tr.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}I.prototype.S.call(this,e)
},tr.prototype.U=function(e){if(this.t!==void 0&&(I.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},tr.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(tr.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=hn(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}}),or.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},or.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,rr(this),_n(this),ln++;
var e=F
;return F=this,ar.bind(this,e)},or.prototype.N=function(){2&this.f||(this.f|=2,this.u=cn,cn=this)
},or.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||ir(this)
},or.prototype.dispose=function(){this.d()
};
function sr(e,t){var n=new or(e,t)
;try{n.c()
}catch(e){throw n.d(),e}var r=n.d.bind(n)
;return r[Symbol.dispose]=r,r}
var cr
,lr
,ur
,dr=typeof window<`u`&&!!window.__PREACT_SIGNALS_DEVTOOLS__
,fr=[]
,pr=[]
;function mr(e,t){b[e]=t.bind(null,b[e]||function(){})
}
function hr(e){if(ur){var t=ur
;ur=void 0,t()
}ur=e&&e.S()
}
function gr(e){var t=this
,n=e.data
,r=R(n)
;r.name=`ReactiveDom`,r.value=n;
var i=st(function(){for(var e=t
,n=t.__v
;n=n.__;)if(n.__c){n.__c.__$f|=4;
break}var i=nr(function(){var e=r.value.value
;return e===0?0:!0===e?``:e||``})
,a=nr(function(){return!Array.isArray(i.value)&&!fe(i.value)})
,o=sr(function(){if(this.N=oi,a.value){var t=i.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,s=t.__$u.d
;return t.__$u.d=function(){o(),s.call(this)
},[a,i]},[])
,a=i[0]
,o=i[1]
;return a.value?o.peek():o.value}
function _r(e,t,n,r){var i=t in e&&e.ownerSVGElement===void 0
,a=L(n)
;return{o:function(e,t){a.value=e,r=t
},d:sr(function(){this.N=oi;
var n=a.value.value
;r[t]!==n&&(r[t]=n,i?e[t]=n:n!=null&&(!1!==n||t[4]===`-`)?e.setAttribute(t,n):e.removeAttribute(t))
})}}
sr(function(){cr=this.N
})(),gr.displayName=`ReactiveTextNode`,Object.defineProperties(I.prototype,{constructor:{configurable:!0,value:e(S,null).constructor},type:{configurable:!0,value:gr},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),mr(`__b`,function(e,t){if(hr(),lr=void 0,typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof I&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
}}e(t)
}),mr(`__r`,function(e,t){if(e(t),t.type!==S){hr();
var n
,r=t.__c
;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=function(e,t){var n
;return sr(function(){n=this
},{name:t}),n.c=e,n}(function(e){return function(){var t
;dr&&((t=this.y)==null||t.call(this)),e.__$f|=1,e.setState({})
}}(r),typeof t.type==`function`?t.type.displayName||t.type.name:``))),lr=r,hr(n)
}}),mr(`__e`,function(e,t,n,r){hr(),lr=void 0,e(t,n,r)
}),mr(`diffed`,function(e,t){hr(),lr=void 0;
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
;l===void 0?(l=_r(n,c,u,i),a[c]=l):l.o(u,i)
}}e(t)
}),mr(`unmount`,function(e,t){if(typeof t.type==`string`){var n=t.__e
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
}),mr(`__k`,function(e){return sn(e)}),mr(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),C.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function R(e,t){return st(function(){return L(e,t)},[])}
function ei(e,t){var n=ot(e)
;return n.current=e,lr.__$f|=4,st(function(){return nr(function(){return n.current()},t)},[])}
var ti=typeof requestAnimationFrame>`u`?setTimeout:function(e){var t=function(){clearTimeout(n),cancelAnimationFrame(r),e()
}
,n=setTimeout(t,35)
,r=requestAnimationFrame(t)
}
,ni=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function ri(){an(function(){for(var e
;e=fr.shift();)cr.call(e)
})
}
function ii(){fr.push(this)===1&&(b.requestAnimationFrame||ti)(ri)
}
function ai(){an(function(){for(var e
;e=pr.shift();)cr.call(e)
})
}
function oi(){pr.push(this)===1&&(b.requestAnimationFrame||ni)(ai)
}
function si(e,t){var n=ot(e)
;n.current=e;
var r=lr
;P(function(){return sr(function(){if(this.N=ii,!(r&&8&r.__$f))return n.current()},t)},[])
}
var z=L(`en`)
,ci=L(null)
,li=[`ar`,`fa`,`he`,`ur`]
,ui=`en`
,di=[]
,fi=e=>`⁨${e}⁩`
;function pi(e,t={}){let n=L({code:`en`,texts:e})
,r=async r=>{let i=t[r]
;n.value=i?{code:r,texts:(await i()).default}:{code:`en`,texts:e}
}
;return di.push(r),ui!==`en`&&r(ui).catch(()=>{}),(t,r={})=>{let{code:i,texts:a}=n.value
,o=a[t]??e[t]
;return function(e,t,n){return e.replace(/\{(\w+)\}/g,(e,r)=>{let i=t[r]
;return typeof i==`number`?new Intl.NumberFormat(n).format(i):i??e})}(typeof o==`object`?mi(o,i,r):String(o),r,i)}}
function mi(e,t,{count:n=0}){return e[new Intl.PluralRules(t).select(Number(n))]??e.other}
async function hi(e,t){let n=function(e,t){for(let n
 of e){let e=n.toLowerCase().split(/[-_]/)[0]??``
;if(t.includes(e))return e}return`en`}([ci.peek()??``,...e],t)
;ui=n;
try{await Promise.all(di.map(e=>e(n)))
}catch{await Promise.all(di.map(e=>e(`en`)))
}z.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=z.value,document.documentElement.dir=li.includes(n)?`rtl`:`ltr`
}
var gi=(function(){let e=typeof document<`u`&&document.createElement(`link`).relList
;return e&&e.supports&&e.supports(`modulepreload`)?`modulepreload`:`preload`})()
,_i={}
,ea={}
,ta=function(e,t,n){if(t in e)return e[t];let r=n()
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
;return ta(_i,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};
let t=document.getElementsByTagName(`link`)
;for(let n=t.length-1
;n>=0;n--){let r=t[n]
;e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)
}}let t=o?e.styles:e.all
,n=o?ea[i.href]:void 0
;if(!n&&t.has(i.href))return;let r=document.createElement(`link`)
;if(r.rel=o?`stylesheet`:gi,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete ea[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(ea[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)
}
;r.addEventListener(`load`,n),r.addEventListener(`error`,n)
})})}).filter(e=>e!==void 0))
}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0})
;if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}
return r.then(t=>{for(let e
 of t||[])e.status===`rejected`&&i(e.reason);
return e().catch(i)})}
,na={ar:()=>B(()=>import(`./customer-ar.js`),[],import.meta.url),de:()=>B(()=>import(`./customer-de.js`),[],import.meta.url),es:()=>B(()=>import(`./customer-es.js`),[],import.meta.url),fr:()=>B(()=>import(`./customer-fr.js`),[],import.meta.url),it:()=>B(()=>import(`./customer-it.js`),[],import.meta.url),ja:()=>B(()=>import(`./customer-ja.js`),[],import.meta.url),nl:()=>B(()=>import(`./customer-nl.js`),[],import.meta.url),pl:()=>B(()=>import(`./customer-pl.js`),[],import.meta.url),pt:()=>B(()=>import(`./customer-pt.js`),[],import.meta.url),tr:()=>B(()=>import(`./customer-tr.js`),[],import.meta.url),zh:()=>B(()=>import(`./customer-zh.js`),[],import.meta.url)}
,ra=[`en`,...Object.keys(na)]
,ia=pi(r,na)
,aa=[`byte`,`kilobyte`,`megabyte`,`gigabyte`]
;function oa(e){let t=e<1e3?0:Math.min(3,Math.floor(Math.log2(e)/10)||1)
,n=e/1024**t
,r=t?`short`:`long`
,i={style:`unit`,unit:aa[t]??`byte`,unitDisplay:r,maximumFractionDigits:+(n<10)}
;return new Intl.NumberFormat(z.value,i).format(n)}
var sa={too_large:`refused.tooLong`,malformed_field:`refused.text`,session_closed:`refused.ended`,session_stopped:`refused.ended`,not_in_session:`refused.gone`,wrong_session:`refused.gone`,no_session:`refused.gone`,token_missing:`refused.gone`,token_bad:`refused.gone`,token_expired:`refused.gone`,too_fast:`refused.busy`,too_many:`refused.busy`,too_many_sessions:`refused.busy`,no_service:`refused.service`,identity_required:`refused.signIn`,identity_bad:`refused.signIn`,file_too_large:`refused.fileLarge`,files_full:`refused.fileFull`,too_many_files:`refused.fileFull`,file_type:`refused.fileType`,file_harmful:`refused.fileHarmful`,no_agent_yet:`refused.fileEarly`,files_off:`refused.files`,no_file_store:`refused.files`}
,ca=({code:e,limit:t=0})=>ia(e&&sa[e]||`refused.other`,{size:oa(t)})
,la=new Map
;function ua(e,t){let n=`${z.value} ${e}`
,r=la.get(n)
;if(r)return r;let i=new Intl.DateTimeFormat(z.value,t)
;return la.set(n,i),i}
function da(e){try{return new Intl.DisplayNames([z.value],{type:`language`}).of(e)??e}catch{return e}}
var fa={hour:`numeric`,minute:`2-digit`}
,pa=e=>ua(`time`,fa).format(new Date(e))
,ma=e=>ua(`clock`,{...fa,second:`2-digit`}).format(new Date(e))
,ha=e=>ua(`full`,{dateStyle:`full`,timeStyle:`short`}).format(new Date(e))
;function ga(e,t){let n=e=>new Date(e).setHours(12,0,0,0)
;return Math.round((n(t)-n(e))/864e5)}
function _a(e){let t=new Intl.RelativeTimeFormat(z.value,{numeric:`auto`}).format(e,`day`)
;return t.charAt(0).toLocaleUpperCase(z.value)+t.slice(1)}
function eo(e,t=Date.now()){let n=ga(e,t)
;if(n===0||n===1)return _a(-n);let r=new Date(e).getFullYear()===new Date(t).getFullYear()
,i={weekday:`long`,day:`numeric`,month:`long`}
;return ua(r?`day`:`year`,r?i:{...i,year:`numeric`}).format(new Date(e))}
function to(e,t=Date.now()){let n=new Date(e).getFullYear()===new Date(t).getFullYear()
,r={day:`numeric`,month:`short`}
;return ua(n?`short`:`shortYear`,n?r:{...r,year:`numeric`}).format(new Date(e))}
function no(e,t=Date.now()){let n=ga(t,e)
;return n===0?pa(e):Math.abs(n)===1?`${_a(n)} ${pa(e)}`:`${n>0&&n<7?ua(`weekday`,{weekday:`short`}).format(new Date(e)):to(e,t)} ${pa(e)}`}
var ro={"event.queued":`In queue: {queue}`,"event.offered":`Offered to {agent}`,"event.offerEnded":`{agent} did not accept the offer`,"event.assigned":`Assigned to {agent}`,"event.concluded":`{agent} completed wrap-up`,"event.transferred":`Transferred to {to}`,"event.disposition":`Outcome: {code}`,"event.note":`Note`,"talk.original":`Masked in the transcript. Visible to you until {time}.`,"event.customerData":`{name} (customer)`,"event.data":`Saved: {data}`,"event.joinedHidden":`{name} joined, hidden from the customer`,"event.importedEnd":`Closed in the previous system`,"event.idle":`The chat is inactive and will close soon`,"event.stopped":`Conversation completed`,"event.toColleagues":`Internal note from {name}`,"event.toSupervisors":`{name} to supervisors`,"event.toOne":`{name} to {only}`,"event.identified":`Linked to a contact (unverified)`,"event.identifiedVerified":`Linked to a contact (verified)`,"event.relinked":`Linked to another contact`,"event.invited.consult":`{from} asked {to} for a consult`,"event.invited.conference":`{from} invited {to} to a conference`,"event.invitationDeclined":`{name} declined the invitation`,"event.invitationTimedOut":`The invitation to {name} expired`,"event.invitationUnavailable":`{name} is unavailable for the invitation`,"event.invitationCancelled":`The invitation to {name} was canceled`,"event.consultBegan":`{name} joined as a consultant, hidden from the customer`,"event.consultEnded":`The consult with {name} ended`,"event.warmTransfer":`Warm transfer to {name}`,"event.taken":`{name} took the conversation`,"event.parked":`Snoozed until {due}`,"event.parkedToClose":`Snoozed; closes on {due}`,"event.unparked":`Resumed`,"event.unparked.message":`Open again: the customer wrote`,"event.unparked.due":`Open again: the snooze has ended`,"event.unparked.failed":`Open again: a reply was not delivered`,"event.unparked.related":`Open again`,"event.waitsAgain":`The customer needs a reply again`,"event.tags":`Tags: {changes}`,"event.contactTags":`Contact tags: {changes}`,"event.completing":`{name} completed this conversation`,"event.completingSpam":`{name} marked this conversation as spam`,"event.undone":`{name} undid that`,"event.keptOpen":`It stays open, because something changed before it closed`,"event.linked.merged_from":`{name} merged another conversation into this one`,"event.linked.merged_into":`{name} merged this conversation into another one`,"event.linked.forward_failed":`The forward did not reach its recipient`,"event.linked.forward_answered":`The forward was answered`,"event.linked.reopens":`{name} reopened this conversation`,"event.followedUp":`Followed up in a later conversation`,"event.followUpDismissed":`{name} dismissed the follow-up`,"event.missedFirstReply":`The deadline for the first reply was missed`,"event.missedNextReply":`The deadline for the next reply was missed`,"workbin.own":`Me`,"workbin.personal":`{name}`,"tags.find":`Find a tag`,"tags.create":`Create the tag “{tag}”`,"tags.save":`Create`,"tags.priority":`Priority`,"tags.priority.about":`Conversations with a higher number come first. With 0, the tag is only a label.`,"tags.remove":`Remove tag {tag}`,"part.failed":`This part of the page did not load. Please reload the page.`,"form.cancel":`Cancel`,"form.close":`Close`,"deferred.closed":`Asked to leave a message: outside opening hours`,"deferred.unstaffed":`Asked to leave a message: no agent was signed in`,"deferred.full":`Asked to leave a message: the queue was full`,"deferred.slow":`Asked to leave a message: the wait was long`,"customer.numbered":`Customer {number}`,"customer.visitor":`Visitor {code}`,"role.customer":`Customer`,"role.recipient":`Recipient`,"role.agent":`Agent`,"role.supervisor":`Supervisor`,"role.bot":`Bot`,"role.flow":`Automated message`,"role.system":`System`,"role.integration":`Integration`,"page.all":`Pages`,"page.inbox":`Inbox`,"page.contacts":`Contacts`,"page.watch":`Monitor`,"page.responses":`Responses`,"page.reports":`Reports`,"page.admin":`Admin`,"self.menu":`{name}: account and sign out`,"self.language":`Language`,"self.browserLanguage":`Same as browser`,"self.secondFactor":`Two-step verification`,"self.signOut":`Sign out`,"password.change":`Change password`,"password.choose":`Choose a password`,"password.temporary":`Your password is temporary. Choose your own to continue.`,"password.current":`Current password`,"password.new":`New password`,"password.hint":`at least {length} characters`,"password.again":`Repeat the new password`,"password.save":`Save password`,"password.done":`Your password has been changed. Your other devices are signed out.`,"password.short":`The new password must have at least {length} characters.`,"password.differs":`The two entries of the new password differ.`,"password.same":`The new password must differ from the current one.`,"password.wrong":`The current password is incorrect.`,"password.none":`You sign in with your company account. Change your password there.`,"status.keys":`Shortcuts:`,"status.current":`Updated {time}`,"status.lost":`Offline. Last updated {time}`,"status.away":`Offline. Reconnecting…`,"choose.colleague":`Find a colleague`,"choose.more":`Type to find more`,"choose.searching":`Searching…`,"choose.failed":`The search is unavailable. Trying again…`,"choose.none":`No matches`,"signIn.title":`Sign in to Holdfast`,"signIn.name":`Name or email`,"signIn.forgot":`Forgot password?`,"signIn.password":`Password`,"signIn.go":`Sign in`,"signIn.silent":`The server is not responding. Try again in a moment.`,"refused.offerOver":`The offer expired or was accepted by another agent.`,"refused.notAssigned":`This conversation is not assigned to you. Accept or join it first.`,"refused.signedOut":`You were signed out. Sign in again to continue your conversations.`,"refused.signIn":`Incorrect name or password.`,"refused.attempts":`Too many attempts. Try again in a minute.`,"refused.state":`This action is not possible in your current status.`,"refused.target":`This team or agent no longer exists. Choose another.`,"refused.disposition":`This outcome no longer exists. Choose another.`,"refused.notAllowed":`You do not have permission to do this.`,"refused.atCapacity":`You do not have enough free capacity. Complete or snooze a conversation first.`,"refused.alreadyAssigned":`Another agent has already taken this conversation.`,"refused.alreadyInvited":`This colleague or team is already invited or taking part.`,"refused.noConsult":`This invitation or consult has already ended.`,"refused.notAsync":`This chat cannot be snoozed, because a later reply would not reach the customer.`,"refused.actionOpen":`Still open: an action is running or needs approval. Wait for it, or approve or decline it first.`,"refused.uploadRunning":`Still open: a file is being uploaded. Try again when it has been sent.`,"refused.unreadMessages":`Still open: the customer has just written, or an action has failed. Read what is new first.`,"refused.unreadReply":`Not sent: an action has failed, or the customer has just written. Read what is new first.`,"refused.noTag":`This tag no longer exists. Choose another.`,"refused.noContact":`This contact does not exist or belongs to another unit.`,"refused.sameContact":`These are already the same contact.`,"refused.notMerged":`These contacts are no longer merged.`,"refused.versionConflict":`The contact was changed in the meantime. Save again to apply your changes to the new version.`,"refused.replyWindowClosed":`The reply window is closed. Send a template, or wait until the customer writes.`,"refused.optedOut":`The customer has opted out of messages on this channel.`,"refused.noChannel":`This channel is no longer configured.`,"refused.noTemplate":`This template is no longer configured.`,"refused.noMessage":`This message is no longer available.`,"refused.notFailed":`This message has already been sent again.`,"refused.alreadySent":`A message to a channel cannot be retracted.`,"refused.retractExpired":`It is too late to retract this message.`,"refused.noIdentifier":`This visitor cannot be blocked, because they gave no email address, phone number or customer number.`,"refused.onHold":`A legal hold protects this data. An admin must release it first.`,"refused.erased":`This conversation was erased.`,"refused.levelTooLow":`This feature is not enabled on the server.`,"refused.alreadyClosed":`The conversation is already closed. You can reopen it.`,"refused.differentCustomer":`Not merged: these conversations may belong to different people.`,"refused.alreadyAnswered":`Not sent: a colleague has just replied. Read their reply first.`,"colleague.away":`Away until {day}`,"event.waitReturned":`The previous conversation needs a reply again. An answer may not have been delivered.`,"event.inInbox":`In the inbox`,"event.folded":`{count} events`,"wait.seconds":`{count} s`,"wait.minutes":`{count} min`,"wait.hours":`{count} h`,"wait.days":`{count} d`}
,io=[`en`,`de`]
,V=pi(ro,{de:()=>B(()=>import(`./staff-de.js`),[],import.meta.url)})
;function H(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var ao=e=>e.replace(/`([^`]*)`/g,`“$1”`)
;function U(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var oo=e=>20+Math.random()*Math.min(4e3,100*2**e)
,so=e=>new Promise(t=>setTimeout(t,e))
,co=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
,lo=(e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``)
,uo=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,fo=e=>e===0||e===429||e>=500
,W=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return fo(this.status)}
}
,po=6e5
;function mo(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var ho=class{constructor(e){this.clock=new uo,this.turn=0,this.uid=()=>U(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?go(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(mo(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new W(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=function(e){try{return e?JSON.parse(e):null}catch{return null}}(p)
;if(f.ok)return v;throw new W(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:po}
,a={id:this.uid(),...t().query}
;return _o(()=>r.signal?.aborted?function(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
,go=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;async function _o(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof W)||!e.retryable)throw e;t(e),await so(Math.max(e.retryAfterMs,oo(n)))
}}
var es=200
,ts=4e3
,ns=4
,rs=4
,is=5e3
,as=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(ts,Math.max(es,ns*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>rs?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*is?!1:(this.refilledAt=t+is,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(ts,t-e)-this.responseTime)/4)
}
}
,os={visible:1500,hidden:25e3}
,ss={after:15e3,shortest:500,spread:2500}
,cs=1
,ls=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new as(Math.random()),this.socket=null,this.standby=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=function(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===cs&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??os.visible:os.hidden}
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
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>ss.after?ss.shortest+Math.random()*ss.spread:0}
async drop(e){let t=this.opened
,n=t&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),oo(this.attempt)+this.idleDelay()))
}
}
,us=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,G=class{constructor(e,t){this.area=(function(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}})(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||us(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{us(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&us(r,e,n.getItem(e))).catch(this.fail))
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
,ds=3e3
,fs=e=>`${e.seq} ${e.at} ${e.type}`
,ps=0
,ms=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===fs(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,fs(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??U)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:ps=Math.max(ps+1,Date.now()*1e3),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},ds),this.sendNext()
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
;if(!a||a.state===`sent`)return this.changed();fo(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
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
,hs=30
,gs=8e3
,_s=class{constructor(e){this.ownParties=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new ms({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.ownParties.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.ownParties.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),gs))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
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
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&lo(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),co(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.ownParties.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.ownParties.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=hs?this.flush():this.flushTimer=setTimeout(()=>this.flush(),hs-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,ec=import.meta.url
,tc=new URL(`..`,ec)
,nc=class{constructor(e,t){this.announced=new G(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new G(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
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
,rc=new ho({urls:[tc.href]})
,{clock:ic,request:ac}=rc
,oc=new Map
,sc=new G(`sessionStorage`,`holdfast.tab.`)
;function cc(e,t){let n=e.prefix+t
,r=oc.get(n)
;if(r)return r;let i=L(sc.get(n)??e.get(t)??``)
;return sr(()=>{sc.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),oc.set(n,i),i}
function lc(e){for(let[t,n]
of oc)e(t)&&(n.value=``);
for(let t
 of sc.keys(``).filter(e))sc.remove(t)
}
var uc=new Map
,dc
,fc=e=>new Promise((t,n)=>{e.onsuccess=()=>t(e.result),e.onerror=n
})
;async function pc(e){try{if(!dc){let e=indexedDB.open(`holdfast.drafts`)
;e.onupgradeneeded=()=>e.result.createObjectStore(`files`),dc=fc(e)
}return await fc(e((await dc).transaction(`files`,`readwrite`).objectStore(`files`)))}catch{}}
var mc=e=>JSON.parse(e||`[]`)
,hc=e=>e.length?JSON.stringify(e):``
;function gc(e){let t=U()
;return uc.set(t,e),pc(n=>n.put(e,t)),{id:t,name:e.name,size:e.size}}
var _c=async({id:e})=>uc.get(e)??pc(t=>t.get(e))
;async function el(){let e=[...uc.keys(),...await pc(e=>e.getAllKeys())??[]].map(String)
,t=[`localStorage`,`sessionStorage`].map(e=>new G(e,`holdfast.`)).flatMap(e=>e.keys(``).map(t=>e.get(t))).join()
;for(let n
 of e.filter(e=>!t.includes(e)))uc.delete(n),await pc(e=>e.delete(n))
}
function tl(){let e=new URLSearchParams(globalThis.location?.hash.slice(1))
,t=e.get(`account`)
;return t?{kind:`link`,link:{account:t,key:e.get(`key`)??``,expires:Number(e.get(`expires`))||0}}:null}
var nl=L(tl())
;globalThis.addEventListener?.(`hashchange`,()=>tl()&&location.reload());
function rl(){let e=new URLSearchParams(globalThis.location?.search)
;return e.has(`state`)&&(e.has(`code`)||e.has(`error`))}
var K=new G(`sessionStorage`,`holdfast.desk.`)
,q=new G(`localStorage`,`holdfast.`)
,il=new G(`localStorage`,`holdfast.desk.`)
,al=typeof window<`u`&&window.parent===window
;function ol(){let[,e,t]=al&&/\bholdfast_open=(\w{32})(\w{32})/.exec(document.cookie)||[]
;return e&&t?{id:e,mask:t}:null}
function sl(e,t){let n=e.length-t.length
,r=[...t].map((t,r)=>e.charCodeAt(n+r)^Number.parseInt(t,16))
;return e.slice(0,n)+String.fromCharCode(...r)}
function cl(){let[e,t]=[il.get(`me`),ol()]
;if(!e||!t||e.session!==t.id)return null;let n=sl(e.token,t.mask)
;return n.slice(-12)===il.get(`rejected`)?null:{...e,token:n}}
function ll(e){let t=ol()
;return t&&il.set(`me`,{...e,token:sl(e.token,t.mask),session:t.id}),cl()?.token===e.token}
var ul=()=>K.get(`me`)
,dl=()=>ul()??cl()
,fl=()=>!ul()&&ol()?il:K
;function pl(e,t,n){typeof window<`u`&&(window.addEventListener(`storage`,({key:r})=>(r===null||r===e.prefix+t)&&n()),window.addEventListener(`pageshow`,({persisted:e})=>e&&n()))
}
var ml=()=>nl.peek()!==null||rl()
,J=L(ml()?null:dl())
,hl=nr(()=>J.value?.roles?.includes(`supervisor`)??J.value!==null)
,gl=nr(()=>J.value?.roles?.includes(`admin`)??!1)
,_l=L()
,eu=(e,t)=>ac(e,{token:J.peek()?.token,...t})
,Y=eu
,tu=((e,t)=>_o(()=>eu(e,t)))
;function nu(){let e=q.get(`device`)??`desk-${U().slice(0,8)}`
;return q.set(`device`,e),e}
async function ru(e,t,n){let r={agent:e,password:t,device:nu()}
;try{iu(await(n?Y(`POST /v1/sign-in/second-factor`,{body:{...r,code:n}}):Y(`POST /v1/sign-in`,{body:r})),t)
}catch(n){let r=n instanceof W&&n.code
;if(r!==`second_factor_required`&&r!==`second_factor_setup_required`)throw n;nl.value={kind:r===`second_factor_required`?`code`:`setup`,credentials:{agent:e,password:t}}
}}
function iu(e,t){let{agent:n,token:r,must_change_password:i}=e
;i?nl.value={kind:`temporary`,credentials:{agent:n,password:t},token:r}:lu(e)
}
function au(){nl.value=null,su()
}
var X={done:0,pending:null}
;async function ou(e){let t=e.then(e=>{X.done+=1,lu(e)
})
;X.pending=t.catch(()=>{}).then(()=>X.pending=null),await t
}
function su(){let e=dl()
;ml()||e?.token===J.peek()?.token||(X.done+=1,_l.value=void 0,J.value=e)
}
pl(il,`me`,su);
function cu({token:e,agent:t,nick:n,roles:r,expires_at:i}){let a=JSON.parse(JSON.stringify({token:e,agent:t,nick:n,roles:r,expires_at:i}))
;return function(e,t){t&&K.remove(`preferences`),(t||ul()||!ll(e))&&K.set(`me`,e)
}(a,J.peek()?.agent!==t),a}
function lu(e){let t=cu(e)
;_l.value=void 0,nl.value=null,J.value=t
}
function uu(e){let t=J.peek()
;t&&function(e){fl()===K?K.remove(`me`):il.set(`rejected`,e.slice(-12))
}(t.token),_l.value=e,J.value=null
}
var du=`sign_out_unconfirmed`
,fu=6
,pu=new nc(`staff`,e=>{let t=[`desk.${e}.session.`,`admin.${e}.`,`articles.${e}.`,`responses.${e}.`]
;(J.peek()?.agent??e)===e&&t.push(`watch.session.`,`unanswered.`);
let n=new G(`sessionStorage`,`holdfast.`)
;for(let e
 of t)lc(t=>t.startsWith(n.prefix+e)),n.clear(e)
})
;async function mu(){let{value:e}=J
,t=fl()
;if(uu(),t.remove(`me`),q.set(`signedOut`,!0),e){il.clear(`${e.agent}.session.`),pu.announce(e.agent),el();
for(let t=0
;t<fu&&!J.peek();t+=1)try{await Y(`POST /v1/sign-out`,{token:e.token,body:{}});
return}catch(e){if(e instanceof W&&e.status===401)return;await so(oo(t))
}J.peek()||(_l.value=du)
}}
var hu=100
,gu=50
,_u=1e3
,ed=5e3
,Z=L(null)
,td=L(!1)
,nd=L(void 0)
,rd=nr(()=>new Map(Z.value?.agents.map(e=>[e.agent,e])))
,id={requested:new Set,next:[]}
,ad=e=>Y(`GET /v1/colleagues`,{query:{limit:hu,...e},timeoutMs:ed})
;function od(e,t=[]){let n=Z.peek()
;if(!n)return;let r=new Map([...t,...n.agents,...e].map(e=>[e.agent,e]))
;Z.value={...n,agents:[...r.values()]}
}
async function sd(e){let{agents:t,cursor:n,available:r}=await ad(e)
;return od(t,t),e.availability&&(nd.value=r),n!==null}
async function cd(){let[e,t]=[id.next.splice(0),[]]
;try{if(e.length>_u)return od((await Y(`GET /v1/choices`,{}))?.agents??[]);for(let n=0
;n<e.length;n+=gu)t.push(...(await ad({agent:e.slice(n,n+gu).join(`,`)})).agents);
od(t)
}catch{await so(ed);
for(let t
 of e)id.requested.delete(t);
od(t)
}}
function ld(e){let t=rd.value.get(e)
;return!t&&e&&td.value&&!id.requested.has(e)&&(id.requested.add(e),id.next.push(e)===1&&setTimeout(cd)),t}
async function ud(){try{let e=Z.peek()
,t=await Y(`GET /v1/choices`,{query:e&&!td.peek()?{}:{agents:`none`,unless:e?.revision??``}})
;if(!t)return;let{agents:n,cursor:r}=t.revision?await ad({}):{...t,cursor:null}
;if(t.revision&&t.revision===Z.peek()?.revision)return;id.requested.clear(),an(()=>{td.value=r!==null||n.length>hu,Z.value={...t,agents:n}
})
}catch{}}
var dd=e=>H(e,Z.value?.queues.find(t=>t.queue===e)?.title)
,fd=e=>H(e,Z.value?.services.find(t=>t.service===e)?.title)
,pd=e=>ld(e)?.nick||e
,md=e=>H(e)
,hd=e=>Z.value?.services.find(t=>t.service===e)
,gd=e=>Z.value?.channels.find(t=>t.channel===e)
,_d=new Map([[`sms`,`SMS`],[`whatsapp`,`WhatsApp`]])
;function ef(e){let t=gd(e)?.title
;return H(e,t&&t!==e?t:_d.get(e))}
var tf=(e,t)=>H(e,hd(t)?.steps.find(t=>t.step===e)?.title)
,nf=e=>H(e,Z.value?.tags.find(t=>t.tag===e)?.title)
,rf=e=>H(e,Z.value?.actions.find(t=>t.action===e)?.title)
,af=e=>(Z.value?.tags??[]).filter(({units:t})=>!e||t.includes(e)).map(({tag:e})=>e)
,of=(e={})=>Object.entries(e).map(([e,t])=>`${H(e)} ${t}`).join(`, `)
,sf=L([])
;function cf(e){let t=e.match(/^agent:(.*)/)?.[1]
;return t===void 0?H(e,sf.value.find(t=>t.workbin===e)?.title):t===J.value?.agent?V(`workbin.own`):V(`workbin.personal`,{name:pd(t)})}
var lf=e=>e.async||e.leave_message
,uf=()=>Z.value?.services.some(({inbox:e})=>e)??!1
,df=Symbol.for(`pv`)
,ff=0
;function Q(e,t,n,r,i,a){t||={};
var o
,s
,c=t
;if(`ref`in c&&typeof e!=`function`)for(s in c={},t)s==`ref`?o=t[s]:c[s]=t[s];
var l={type:e,props:c,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:df,__v:--ff,__i:-1,__u:0}
;return(i||a)&&(l.__source=i,l.__self=a),b.vnode&&b.vnode(l),l}
var pf=`M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18`
,$=e=>({size:t,mirror:n,class:r})=>Q(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,mf=$(()=>Q(`path`,{d:pf,transform:`scale(0.667)`,"stroke-width":`1.7`}))
,hf=$(()=>Q(S,{children:[Q(`rect`,{x:`2`,y:`2.5`,width:`12`,height:`11`,rx:`2`}),Q(`path`,{d:`M6 2.5v11M8.5 6h3M8.5 9h3`})]}))
,gf=$(()=>Q(S,{children:[Q(`path`,{d:`M3 12.5a6.2 6.2 0 1 1 10 0`}),Q(`path`,{d:`M8 9.5 10.3 6M8 9.5h0`})]}))
,_f=$(()=>Q(S,{children:[Q(`path`,{d:`M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5`}),Q(`path`,{d:`M2.5 2.5v3h3M8 5v3.2l2 1.3`})]}))
,ep=$(()=>Q(`path`,{d:`M2.5 2.5v11h11M6 11V8M9 11V4.5M12 11V6.5`}))
,tp=$(()=>Q(S,{children:[Q(`path`,{d:`M2 5h6M11.6 5H14M2 11h2.2M7.8 11H14`}),Q(`circle`,{cx:`9.8`,cy:`5`,r:`1.8`}),Q(`circle`,{cx:`6`,cy:`11`,r:`1.8`})]}))
,np=$(()=>Q(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,rp=$(()=>Q(S,{children:[Q(`circle`,{cx:`7`,cy:`7`,r:`4.5`}),Q(`path`,{d:`M10.4 10.4 14 14`})]}))
,ip=$(()=>Q(S,{children:[Q(`path`,{d:`M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z`}),Q(`path`,{d:`M6 6c0 2.3 1.7 4 4 4`})]}))
,ap=$(()=>Q(S,{children:[Q(`path`,{d:`M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z`}),Q(`path`,{d:`M5.3 7h0M8 7h0M10.7 7h0`})]}))
,op=$(()=>Q(S,{children:[Q(`rect`,{x:`2`,y:`3`,width:`12`,height:`10`,rx:`2`}),Q(`path`,{d:`M2 6.3h12`})]}))
,sp=$(()=>Q(S,{children:[Q(`path`,{d:`M14 2.5 2 7.2l4.3 1.9L8.5 13.5z`}),Q(`path`,{d:`M14 2.5 6.3 9.1`})]}))
,cp=$(()=>Q(S,{children:[Q(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`3`}),Q(`circle`,{cx:`8`,cy:`8`,r:`2.4`}),Q(`path`,{d:`M11.2 4.8h0`})]}))
,lp=$(()=>Q(S,{children:[Q(`rect`,{x:`2`,y:`3.5`,width:`12`,height:`9`,rx:`1.5`}),Q(`path`,{d:`M2.5 4.5 8 8.7l5.5-4.2`})]}))
,up=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`3.4`,r:`1.4`}),Q(`path`,{d:`M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7`})]}))
,dp=$(()=>Q(S,{children:[Q(`path`,{d:`M3 10V8a5 5 0 0 1 10 0v2`}),Q(`rect`,{x:`2`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`}),Q(`rect`,{x:`11.4`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`})]}))
,fp=$(()=>Q(`path`,{d:`M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4`}))
,pp=$(()=>Q(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,mp=$(()=>Q(S,{children:[Q(`path`,{d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}),Q(`path`,{d:`M5.8 8l1.6 1.6 3-3.4`})]}))
,hp=$(()=>Q(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,gp=$(()=>Q(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,_p=$(()=>Q(S,{children:[Q(`path`,{d:`M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z`}),Q(`circle`,{cx:`8`,cy:`8`,r:`1.7`})]}))
,em=$(()=>Q(S,{children:[Q(`rect`,{x:`2.5`,y:`2.5`,width:`8`,height:`8`,rx:`1.5`}),Q(`path`,{d:`M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6`})]}))
,tm=$(()=>Q(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,nm=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Q(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,rm=$(()=>Q(`path`,{d:`M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11`}))
,im=$(()=>Q(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,am=$(()=>Q(S,{children:[Q(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`2.5`}),Q(`path`,{d:`M9.3 5.3l-2.6 5.4`})]}))
,om=$(()=>Q(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,sm=$(()=>Q(`path`,{d:`M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0`}))
,cm=$(()=>Q(`path`,{d:`M3 8h9.5M8.5 4l4 4-4 4`}))
,lm=$(()=>Q(`path`,{"stroke-dasharray":`2 2.2`,d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}))
,um=$(()=>Q(S,{children:[Q(`circle`,{cx:`6.5`,cy:`5.5`,r:`2.5`}),Q(`path`,{d:`M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4`})]}))
,dm=$(()=>Q(`path`,{d:`M8 3v10M3 8h10`}))
,fm=$(()=>Q(S,{children:[Q(`rect`,{x:`2.5`,y:`3.5`,width:`11`,height:`10`,rx:`2`}),Q(`path`,{d:`M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5`})]}))
,pm=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Q(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,mm=$(()=>Q(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,hm=$(()=>Q(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,gm=$(()=>Q(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,_m=$(()=>Q(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,eh=$(()=>Q(S,{children:[Q(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),Q(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,th=$(()=>Q(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,nh=$(()=>Q(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,rh=$(()=>Q(`path`,{d:`M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0`}))
,ih=$(()=>Q(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
,ah=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`8`,r:`6`}),Q(`path`,{d:`M6.3 6.5a1.7 1.7 0 1 1 2.5 1.5c-.5.3-.8.6-.8 1.1M8 11.2h0`})]}))
,oh=$(()=>Q(`path`,{d:`M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0`}))
,sh=$(()=>Q(`path`,{d:`M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5`}))
,ch=$(()=>Q(`path`,{d:`M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14`}))
,lh=$(()=>Q(`path`,{d:`M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5`}))
,uh=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`5.5`,r:`2.5`}),Q(`path`,{d:`M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4`})]}))
,dh=$(()=>Q(`path`,{d:`M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5`}))
,fh=$(()=>Q(`path`,{d:`M3.5 2.5v2L8 9v4.5M12.5 2.5v2L8 9M5.5 11 8 13.5l2.5-2.5`}))
,ph=$(()=>Q(S,{children:[Q(`circle`,{cx:`8`,cy:`8`,r:`5.75`}),Q(`path`,{d:`m4 4 8 8`})]}))
;function mh({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return Q(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&Q(r,{}),a]})}
function hh({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=ut()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return Q(`div`,{class:`labelled`,children:[Q(`label`,{class:`label`,for:u,children:[e,` `,t&&Q(`span`,{class:`soft`,children:t})]}),i?Q(`select`,{...f,...c,children:[a!==void 0&&Q(`option`,{value:``,children:a}),i.map(e=>Q(`option`,{value:e.value,children:e.label},e.value))]}):r?Q(`textarea`,{rows:r,dir:`auto`,...f,...c}):Q(`input`,{dir:`auto`,...f,...c}),n&&Q(`p`,{class:`trouble`,id:d,children:n})]})}
function gh({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return Q(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?Q(n,{}):i})}
var _h=()=>fl().get(`preferences`)
,eg=()=>(_h()??{language:q.get(`language`)}).language
;async function tg(e){e!==ci.peek()&&(ci.value=e,await hi(navigator.languages,io))
}
function ng(e){return fl().set(`preferences`,{language:e}),q.set(`language`,e),tg(e)}
ci.value=eg(),pl(il,`preferences`,()=>void tg(eg()));
async function rg(){if(_h())return;let e=J.peek()?.agent
,t=await tu(`GET /v1/agents/me/account`,{}).catch(()=>null)
;t&&J.peek()?.agent===e&&(t.share_sign_in&&function(){let e=ul()
;e&&al&&(ol()||(document.cookie=`holdfast_open=${U()}${U()}; Path=/; SameSite=Lax`),ll(e)&&K.remove(`me`))
}(),await ng(t.language))
}
var ig=Promise.resolve()
;async function ag(e){let t=()=>ng(e).then(()=>Y(`PUT /v1/agents/me/language`,{body:{language:e}}))
;await(ig=ig.then(t,t))
}
var og=()=>document.documentElement.lang.startsWith(`de`)?`de`:`en`
;function sg({label:e,class:t,onClose:n,children:r}){let i=ot(null)
,a=ot(!0)
;return at(()=>{let{current:e}=i
;return e?.showModal(),()=>{a.current=!1,e?.close()
}},[]),Q(`dialog`,{ref:i,class:t,"aria-label":e,onClose:()=>a.current&&n(),onClick:({target:e,currentTarget:t})=>{e===t&&n()
},children:r})}
function cg({title:e,action:t,disabled:n,error:r,isFinal:i,extra:a,onSubmit:o,onClose:s,children:c}){return Q(sg,{label:e,class:`form-dialog`,onClose:s,children:Q(`form`,{onSubmit:e=>{e.preventDefault(),e.stopPropagation(),n||o?.(new FormData(e.currentTarget))
},children:[Q(`h2`,{children:e}),c,Q(lg,{text:r}),Q(`div`,{class:`row actions`,children:[a,!i&&Q(mh,{onClick:s,children:V(t?`form.cancel`:`form.close`)}),t&&Q(mh,{type:`submit`,primary:!0,disabled:n,children:t})]})]})})}
var lg=({text:e})=>e?Q(`p`,{class:`error-line`,role:`alert`,children:e}):null
;function ug({onSelect:e,detail:t,status:n,children:r,...i}){return Q(`label`,{class:`option`,children:[Q(`input`,{type:`radio`,...i,onChange:e}),Q(`span`,{class:`grow`,children:[Q(`span`,{class:`cut`,dir:`auto`,children:r}),t&&Q(`span`,{class:`small-text soft`,children:t})]}),n&&Q(`span`,{class:`small-text soft`,children:n})]})}
var dg=600
,fg=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,`\\$&`)
,pg=[[/\bqueue(s?)\b(?! is full| announcements| position| the customer| has reached)/g,`team$1`],[/\b(in|entering) the team\b(?! inbox|'s)/g,`$1 the queue`],[/\bteam in which (.+?) wait\b/g,`team for which $1 wait`],[/\bteam to wait in\b/g,`team to wait for`],[/\bworkbin/g,`folder`],[/\bdisposition/g,`outcome`],[/\bpark(?:e(d)|(s))?\b/g,`snooze$1$2`],[/\bteam inbox/g,`inbox`],[/the whole team's/g,`everybody's`]]
,mg=e=>e.split(/(`[^`]*`|\[[^\]]*\]|\w+[._]\w[\w.]*)/).map((e,t)=>t%2==1?e:pg.reduce((e,[t,n])=>e.replace(t,n),e)).join(``)
,hg=L(e=>e)
,gg=()=>z.value.toLowerCase().startsWith(`de`)
;sr(()=>{gg()&&B(()=>import(`./server-de.js`).then(e=>()=>hg.value=function(e){let t=Object.entries(e).sort(([e],[t])=>t.length-e.length).map(([e,t])=>({pattern:RegExp(`^${e.split(`{}`).map(fg).join(`(.*?)`)}$`,`s`),text:t}))
;return function e(n){if(n.length>dg)return n;for(let{pattern:r,text:i}
of t){let t=r.exec(n)?.slice(1)
;if(t)return i.replace(/\{([*-]?)\}/g,(n,r)=>{let i=t.shift()??``
;return r===`*`?e(i):r?``:i})}return n}}(e.default)),[],import.meta.url).then(e=>e?.(),()=>{})
});
var _g=e=>gg()?hg.value(e):mg(e)
,e_=e=>_g(e)===e?`en`:z.value
,t_={offer_over:`refused.offerOver`,not_assigned:`refused.notAssigned`,not_in_session:`refused.notAssigned`,not_signed_in:`refused.signedOut`,token_missing:`refused.signedOut`,token_bad:`refused.signedOut`,token_expired:`refused.signedOut`,sign_in_failed:`refused.signIn`,too_many_attempts:`refused.attempts`,agent_state:`refused.state`,no_target:`refused.target`,no_disposition:`refused.disposition`,not_allowed:`refused.notAllowed`,at_capacity:`refused.atCapacity`,already_assigned:`refused.alreadyAssigned`,already_answered:`refused.alreadyAnswered`,already_closed:`refused.alreadyClosed`,different_customer:`refused.differentCustomer`,already_invited:`refused.alreadyInvited`,no_consult:`refused.noConsult`,not_async:`refused.notAsync`,unread_messages:`refused.unreadMessages`,action_open:`refused.actionOpen`,upload_running:`refused.uploadRunning`,no_tag:`refused.noTag`,no_contact:`refused.noContact`,same_contact:`refused.sameContact`,not_merged:`refused.notMerged`,version_conflict:`refused.versionConflict`,reply_window_closed:`refused.replyWindowClosed`,opted_out:`refused.optedOut`,no_channel:`refused.noChannel`,no_template:`refused.noTemplate`,no_message:`refused.noMessage`,not_failed:`refused.notFailed`,already_sent:`refused.alreadySent`,retract_expired:`refused.retractExpired`,no_identifier:`refused.noIdentifier`,on_hold:`refused.onHold`,session_erased:`refused.erased`,level_too_low:`refused.levelTooLow`}
;function n_(e){let t=e.code&&t_[e.code]
;if(t)return V(t);let n=e.code===`malformed_field`||e.code===`too_large`
,r=e.field&&(e.field!==`text`||e.detail?.includes(`masked`))
;return n&&r&&_g(e.detail??``)||ca(e)}
var r_=(e,t=n_)=>e instanceof W?t(e.details):String(e)
,i_=class{constructor(e){this.data=L(null),this.problem=L(null),this.generation=0,this.read=e
}
async load(){this.generation+=1;
let{generation:e}=this
;for(let t=0
;e===this.generation;t+=1)try{let t=await this.read()
;if(e!==this.generation)return;this.data.value=t,this.problem.value=null;
return}catch(n){if(!(n instanceof W))throw n;if(!n.retryable){e===this.generation&&(this.problem.value=n);
return}await so(Math.max(n.retryAfterMs,oo(t)))
}}
cancel(){this.generation+=1
}
}
;function a_(e,t,n=null){let r=st(()=>new i_(e),[t])
;return P(()=>(r.load(),()=>r.cancel()),[r,n]),r}
function o_(e=n_){let t=R(!1)
,n=R(``)
;return{busy:t,error:n,run:async r=>{if(t.peek())return!1;t.value=!0,n.value=``;
try{return await r(),!0}catch(t){return n.value=r_(t,e),!1}finally{t.value=!1
}}}}
function s_(e){let t=L(null)
,n=!1
,r=()=>{n||(n=!0,e().then(e=>t.value=e,()=>t.value=`failed`))
}
;return setTimeout(r),e=>{r();
let{value:n}=t
;return n===`failed`?Q(`p`,{class:`error-line`,role:`alert`,children:V(`part.failed`)}):n&&Q(n,{...e})}}
var c_=s_(async()=>(await B(async()=>{let{Step:e}=await import(`./account-forms.js`)
;return{Step:e}},__vite__mapDeps([0,1,2]),import.meta.url)).Step)
,l_=s_(async()=>(await B(async()=>{let{PasswordDialog:e}=await import(`./account-forms.js`)
;return{PasswordDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).PasswordDialog)
,u_=s_(async()=>(await B(async()=>{let{SecondFactorDialog:e}=await import(`./account-forms.js`)
;return{SecondFactorDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).SecondFactorDialog)
;function d_(){let e=J.value?.nick??J.value?.agent??``
,t=R(!1)
,n=R(null)
,r=()=>n.value=null
;return P(()=>void rg(),[]),Q(`div`,{class:`self`,children:[Q(`button`,{type:`button`,popovertarget:`self`,"aria-label":V(`self.menu`,{name:e}),title:e,children:Q(gh,{name:e,highlighted:!0})}),Q(`div`,{id:`self`,popover:`auto`,class:`menu`,onBeforeToggle:({newState:e})=>t.value=e===`open`,children:[Q(`p`,{children:Q(`b`,{dir:`auto`,children:e})}),t.value&&Q(f_,{}),Q(mh,{small:!0,popovertarget:`self`,onClick:()=>n.value=`password`,children:V(`password.change`)}),Q(mh,{small:!0,popovertarget:`self`,onClick:()=>n.value=`secondFactor`,children:V(`self.secondFactor`)}),Q(mh,{small:!0,onClick:()=>void mu(),children:V(`self.signOut`)})]}),n.value===`password`&&Q(l_,{onClose:r}),n.value===`secondFactor`&&Q(u_,{onClose:r})]})}
function f_(){let e=R(``)
,t=t=>{e.value=``,ag(t||null).catch(t=>e.value=r_(t))
}
;return Q(S,{children:[Q(hh,{label:V(`self.language`),emptyLabel:V(`self.browserLanguage`),choices:io.map(e=>({value:e,label:new Intl.DisplayNames(e,{type:`language`}).of(e)??e})),value:ci.value??``,onChange:({currentTarget:{value:e}})=>t(e)}),Q(lg,{text:e.value})]})}
var p_=5e3
,m_=L(ic.now())
,h_=L(!0)
,g_=L(ic.now())
;function __(e){let t=Date.now()
,n=()=>{let n=e()
;h_.value=Date.now()-(n||t)<p_,n&&(g_.value=n+ic.skew),h_.value&&(m_.value=ic.now())
}
;n();
let r=setInterval(n,1e3)
;return()=>clearInterval(r)}
var e1=e=>Math.max(0,Math.floor((m_.value-Date.parse(e))/1e3))
,t1=[[`days`,86400],[`hours`,3600],[`minutes`,60]]
;function n1(e){let[t,n]=t1.find(([,t])=>e>=t)??[`seconds`,1]
;return V(`wait.${t}`,{count:Math.max(0,Math.floor(e/n))})}
function r1(e){let t=t1.findIndex(([,t])=>e>=t)
,[n,r]=[t1[t],t1[t+1]]
;return!n||!r||e%n[1]<r[1]?n1(e):`${n1(e)} ${n1(e%n[1])}`}
function i1(e){let t=Math.round(e)>=3600
,[n,r]=t?[`hours`,`minutes`]:[`minutes`,`seconds`]
,i=Math.max(0,Math.round(t?e/60:e))
,[a,o]=[V(`wait.${n}`,{count:Math.floor(i/60)}),V(`wait.${r}`,{count:i%60})]
;return i<60?o:i%60?`${a} ${o}`:a}
var a1=e=>e===`inbox`||e===`contacts`
,o1=()=>hl.value||!!J.value?.roles?.includes(`agent`)
,s1=[{page:`inbox`,icon:ch,word:`page.inbox`},{page:`contacts`,icon:uh,word:`page.contacts`,isShown:o1},{page:`watch`,icon:gf,word:`page.watch`,isShown:()=>hl.value},{page:`reports`,icon:ep,word:`page.reports`},{page:`responses`,icon:am,word:`page.responses`,isShown:()=>hl.value||gl.value},{page:`admin`,icon:tp,word:`page.admin`,isShown:()=>gl.value}]
,c1=e=>new URL(e||`.`,tc).href
,l1=e=>`${c1(``)}?${new URLSearchParams(e)}`
,u1=`holdfast-desk`
,d1=`holdfast-beside`
;function f1(){try{return window.opener?.name===u1}catch{return!1}}
function p1(e,t,n=!0){return a1(t)?a1(e)?{href:`#${t}`,target:void 0}:{href:`${c1(``)}#${t}`,target:n||f1()?u1:void 0,onClick:({currentTarget:e})=>{f1()&&(e.search=window.opener.location.search)
}}:{href:c1(t),target:a1(e)&&n?d1:void 0}}
function m1({page:e,socket:t,status:n,onKeys:r,isServing:i=!1,class:a,children:o}){return P(()=>__(()=>t.lastReceivedAt),[t]),P(()=>{a1(e)&&(window.name=u1)
},[e]),Q(`div`,{class:`staff ${a??``}`,children:[Q(`nav`,{class:`rail`,"aria-label":V(`page.all`),children:[Q(mf,{class:`mark`}),s1.filter(({isShown:e})=>e?.()??!0).map(({page:t,icon:n,word:r})=>Q(`a`,{...p1(e,t,i),"aria-current":t===e?`page`:void 0,children:[Q(n,{size:`large`}),Q(`span`,{children:V(r)})]},t)),Q(d_,{})]}),o,Q(`footer`,{class:`status ${h_.value?``:`lost`}`,children:[n,Q(`span`,{class:`grow`}),r&&Q(`button`,{type:`button`,class:`keys`,onClick:r,children:[V(`status.keys`),` `,Q(`kbd`,{children:`?`})]}),Q(h1,{state:t.state.value})]})]})}
function h1({state:e}){let t=ma(g_.value)
;return Q(S,{children:[Q(`span`,{id:`line`,"data-state":e,class:`row as-of`,children:[Q(`span`,{class:`dot ${h_.value?`on`:``}`}),V(h_.value?`status.current`:`status.lost`,{time:t})]}),Q(`span`,{class:`unseen`,role:`status`,children:h_.value?``:V(`status.away`)})]})}
var g1=`popup-`
,_1=500
,e0=()=>window.parent!==window
,t0=()=>window.open(``,`_blank`,`popup,width=520,height=680`)
,n0=45e3
,r0=1e3
,i0=()=>Y(`GET /v1/sign-in`,{timeoutMs:n0})
;async function a0(e){let t=new Uint8Array(await crypto.subtle.digest(`SHA-256`,new TextEncoder().encode(e)))
;return btoa(String.fromCharCode(...t)).replaceAll(`+`,`-`).replaceAll(`/`,`_`).replaceAll(`=`,``)}
async function o0(e){if(!isSecureContext)return{reason:`insecure`};if(e0())return s0(e);let t=await c0(e,U())
;return`reason`in t?t:(K.set(`sso`,t.pending),location.assign(t.url),null)}
async function s0(e){let t=t0()
;if(!t)return{reason:`blocked`};let n=await c0(e,g1+U())
;if(`reason`in n)return t.close(),n;t.location.href=n.url.href;
let r=await function(e){return new Promise(t=>{let n=n=>{clearInterval(i),removeEventListener(`message`,r),e.close(),t(n)
}
,r=({source:t,origin:r,data:i})=>{t===e&&r===location.origin&&typeof i?.sso==`string`&&n(new URLSearchParams(i.sso))
}
,i=setInterval(()=>e.closed&&n(null),_1)
;addEventListener(`message`,r)
})}(t)
;return r?u0(r,n.pending,lu):{reason:`denied`}}
async function c0(e,t){let n=await i0().catch(()=>null)
;if(!n)return{reason:`silent`};let r=n.providers.find(t=>t.provider===e)
;if(!r?.authorize||!/^https?:\/\/[^/]/.test(r.authorize))return{reason:`unavailable`};let[i,a]=[U(),U()+U()]
,o={provider:e,issuer:r.issuer,state:t,nonce:i,verifier:a,page:location.href}
,s=new URL(r.authorize)
,c={response_type:`code`,client_id:r.client,redirect_uri:tc.href,scope:r.scope,state:t,nonce:i,code_challenge:await a0(a),code_challenge_method:`S256`,...q.get(`signedOut`)?{max_age:`0`}:{}}
;for(let[e,t]
of Object.entries(c))s.searchParams.set(e,t);
return{url:s,pending:o}}
async function l0(){let e=new URLSearchParams(location.search)
;if(function(e){let t=window.opener
;return!t||!e.get(`state`)?.startsWith(`popup-`)?!1:(t.postMessage({sso:e.toString()},location.origin),!0)}(e))return;let t=K.get(`sso`)
;K.remove(`sso`),history.replaceState(null,``,t?.page??tc.href);
let n=await u0(e,t,cu)
;n&&K.set(`ssoFailure`,n),location.reload()
}
async function u0(e,t,n){if(!t||t.state!==e.get(`state`))return{reason:`stale`};let{provider:r,issuer:i,verifier:a,nonce:o}=t
,[s,c]=[e.get(`iss`),e.get(`code`)]
;if(s&&s.replace(/\/+$/,``)!==i.replace(/\/+$/,``))return{reason:`stale`};if(!c)return{reason:`denied`,detail:[e.get(`error`),e.get(`error_description`)].filter(Boolean).join(`: `).slice(0,r0)};try{return n(await Y(`POST /v1/sign-in`,{body:{provider:r,code:c,verifier:a,nonce:o,redirect:tc.href,device:nu()},timeoutMs:n0})),q.remove(`signedOut`),null}catch(e){return!(e instanceof W)||e.status===0?{reason:`silent`}:e.code===`provider_away`?{reason:`unavailable`}:{reason:e.code===`no_group`?`noGroup`:`rejected`,detail:ao(e.message)}}}
var d0={continue:`Continue with {title}`,admins:`Administrator sign-in`,or:`or use a password`,finishing:`Signing you in…`,insecure:`Single sign-on requires HTTPS. Open this page at its https:// address.`,unavailable:`The identity provider is unavailable. Try again in a moment.`,stale:`This sign-in has expired or was started in another tab. Please try again.`,blocked:`The browser blocked the sign-in window. Allow pop-ups for this site and try again.`,denied:`The identity provider did not sign you in.`,noGroup:`Your account has no access to Holdfast.`,rejected:`Sign-in failed.`,silent:`The server is not responding. Try again in a moment.`,unconfirmed:`The server did not confirm the sign-out. To be sure, sign in and out again.`}
,f0={continue:`Weiter mit {title}`,admins:`Anmeldung für Administratoren`,or:`oder mit Passwort`,finishing:`Sie werden angemeldet…`,insecure:`Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.`,unavailable:`Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.`,stale:`Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.`,blocked:`Der Browser hat das Anmeldefenster blockiert. Erlauben Sie Pop-ups für diese Seite und versuchen Sie es erneut.`,denied:`Der Identitätsanbieter hat Sie nicht angemeldet.`,noGroup:`Ihr Konto hat keinen Zugriff auf Holdfast.`,rejected:`Die Anmeldung ist fehlgeschlagen.`,silent:`Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.`,unconfirmed:`Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab.`}
,p0=pi(d0,{de:async()=>({default:f0})})
,m0=e=>e&&{text:p0(e.reason),detail:e.detail}
;function h0(){let e=nl.value
;return Q(`main`,{class:`sign-in`,children:Q(`div`,{class:`methods`,children:[Q(mf,{class:`mark`}),!e&&Q(`h1`,{children:V(`signIn.title`)}),e?Q(c_,{step:e}):Q(g0,{})]})})}
function g0(){let{value:e}=R(rl())
;return P(()=>{e&&l0()
},[e]),e?Q(`p`,{role:`status`,children:p0(`finishing`)}):Q(_0,{})}
function _0(){let e=R(q.get(`methods`))
,t=R(null)
;P(()=>{t.value=m0(function(){let e=K.get(`ssoFailure`)
;return K.remove(`ssoFailure`),e}()),_o(i0).then(t=>{q.set(`methods`,t),e.value=t
},()=>e.value=null)
},[e,t]);
let n=e.value?.providers??[]
,r=_l.value
,i=r&&(r===`sign_out_unconfirmed`?p0(`unconfirmed`):n_({code:r}))
,a=Q(ev,{onForgot:async()=>{nl.value={kind:`forgot`,byEmail:!!(await i0().catch(()=>e.peek()))?.password_reset}
},isMain:n.length===0,onError:e=>t.value={text:e}})
,o=e.value?.passwords===`admins`
;return Q(S,{children:[Q(`p`,{class:`trouble`,role:`alert`,children:[t.value?.text??i,t.value?.detail&&Q(`small`,{dir:`auto`,children:t.value.detail})]}),n.map(({provider:e,title:n},r)=>Q(mh,{primary:r===0,onClick:async()=>t.value=m0(await o0(e)),children:p0(`continue`,{title:n})},e)),n.length>0&&!o&&Q(`p`,{class:`or soft`,children:p0(`or`)}),o?Q(`details`,{children:[Q(`summary`,{class:`soft`,children:p0(`admins`)}),a]}):a]})}
function ev({isMain:e,onForgot:t,onError:n}){let r=R(!1)
,i=async e=>{let t=new FormData(e)
,i=e=>String(t.get(e)??``)
;r.value=!0;
try{await ru(i(`agent`).trim(),i(`password`))
}catch(e){n(!(e instanceof W)||e.status===0?V(`signIn.silent`):n_(e.details)),r.value=!1
}}
;return Q(`form`,{id:`sign-in`,onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[Q(hh,{label:V(`signIn.name`),id:`agent`,name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0,autofocus:e}),Q(hh,{label:V(`signIn.password`),id:`password`,name:`password`,type:`password`,autocomplete:`current-password`,required:!0}),Q(mh,{type:`submit`,primary:e,disabled:r.value,children:V(`signIn.go`)}),Q(mh,{bare:!0,onClick:t,children:V(`signIn.forgot`)})]})}
var tv=4
,nv=24e4
,rv=class{constructor(e,t,n=``){this.uploads=L([]),this.limits=L(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e){this.enqueue([...e].map(e=>({id:U(),file:e,audience:`all`,sentBytes:0})))
}
enqueue(e){this.uploads.value=[...this.uploads.value,...e.map(e=>({...this.checkSize(e.file),...e}))],this.run()
}
checkSize({size:e}){let t=this.limits.value?.largest??1/0
;return e>t?{error:{code:`file_too_large`,status:413,limit:t}}:{}}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:U(),sentBytes:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),tc).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+nv}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sentBytes:e}))
,o=e=>{if(i++>=tv&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
,iv=class extends _s{constructor(e){super({...e,onChange:()=>this.publish()}),this.events=L([]),this.parties=L(new Map),this.outbox=L([]),this.typists=L(new Map),this.answers=L(new Map),this.originals=L(new Map),this.read=L(0),this.files=e.token?new rv(this.session,((e,t)=>({call:rc.request,token:t,upload:({id:n,file:r,audience:i,response:a,guard:o},s,c)=>{let l=`POST /v1/sessions/{session}/${a?`response-files`:`files`}`
,u={id:n,...a?{response:a}:{audience:i,name:s},...o&&{unless_answered:!0,...o}}
;return rc.upload(l,()=>({token:t(),path:{session:e},query:u,file:r}),c)}}))(this.session,e.token),e.through):null,this.outbox.value=[...this.thread.outbox]
}
receive(e){return e.typing?(this.setTyping(e.typing),!0):function(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}(this.thread,e)}
send(e,t={}){return this.thread.post({op:`send`,text:e,...t})}
markRead(){let e=this.eventList.findLast(e=>co(e)&&e.by!==void 0&&!this.isMine(e.by))
;e&&this.sendReceipt(e.seq)
}
withdraw(e){return this.thread.remove(e),e.frame.text??``}
resend(e){let{id:t,after:n,...r}=e.frame
;this.thread.remove(e),this.thread.post(r)
}
publish(){an(()=>{this.parties.value=this.partyMap,this.typists.value=this.typingMap,this.read.value=this.readUpTo,this.answers.value=this.answerMap,this.events.value.length===this.eventList.length&&this.eventList.length||(this.events.value=[...this.eventList]),this.outbox.value=this.thread.outbox.map(e=>({...e}))
})
}
}
,av=9e5
;function ov(e,{field:t,ranges:n}){let r=(e,r={})=>Object.fromEntries(Object.entries(r).map(([r,i])=>[r,`${e}.${r}`===t?lo(i,n):i]))
;if(t?.startsWith(`envelope.`)&&`envelope`in e&&e.envelope){let r=t.slice(9)
,i=e.envelope[r]
,a=lo([i].flat().join(`, `),n)
;return{...e,envelope:{...e.envelope,[r]:Array.isArray(i)?a.split(`, `):a}}}if(t===`cc`&&`cc`in e)return{...e,cc:lo(e.cc?.join(`, `)??``,n).split(`, `)};if(e.type===`message`&&t!==`text`){let{template:t,attributes:n,...r}=e
;return r}return e.type===`action`&&e.step===`proposed`?{...e,bound:r(`bound`,e.bound)}:e.type===`joined`?{...e,party:{...e.party,nick:lo(e.party.nick,n)}}:e.type===`data`?{...e,set:r(`data`,e.set)}:e.type===`created`?{...e,contact:r(`contact`,e.contact),data:r(`data`,e.data)}:e}
var sv=e=>`envelope`in e&&e.envelope?.html?{...e,envelope:{...e.envelope,html:!1,html_omitted:`redacted`}}:e
,cv=class extends iv{constructor(...e){super(...e),this.originalTimers=new Map,this.composing=L({})
}
receive(e){return e.typing?.agent&&!e.typing.party?(this.composing.value={...this.composing.value,[e.typing.agent]:e.typing.on?ic.now():0},!0):e.original?(this.showOriginal(e.original),e.typing&&this.setTyping(e.typing),!0):super.receive(e)}
showRedaction(e){let t={...e,type:`message_redacted`,seq:0,at:``,audience:`staff`}
;this.redact(t),this.options.onEvent?.(t),this.events.value=[...this.eventList]
}
showStored(e){let t=new Map(e.map(e=>[e.seq,e]))
;this.eventList=this.eventList.map(e=>t.get(e.seq)??e),this.showRedaction({of:0,ranges:[],field:`nick`})
}
dispose(){for(let e
 of this.originalTimers.values())clearTimeout(e);
super.dispose()
}
redact(e){/^(cc$|envelope\.)/.test(e.field??``)||super.redact(e),this.eventList=this.eventList.map(t=>t.seq===e.of?ov(t,e):t),e.of>0&&(this.eventList=this.eventList.map(sv));
for(let t
 of e.field===`nick`?this.eventList:[])t.type===`joined`&&this.addParty(t.party),t.type===`notice`&&this.applyNotice(t);
this.hideOriginal(e.of)
}
showOriginal(e){let{seq:t,until:n}=e
,r=Math.min(Date.parse(n)-Date.now(),av)
;r>0&&(clearTimeout(this.originalTimers.get(t)),this.originals.value=new Map(this.originals.value).set(t,e),this.originalTimers.set(t,setTimeout(()=>this.hideOriginal(t),r)))
}
hideOriginal(e){let t=new Map(this.originals.value)
;t.delete(e)&&(this.originals.value=t)
}
}
,lv=`erased`
,uv=6e4
,dv=5e3
,fv=/\.session\.([^.]+)\.(?:draft|out)\./
,pv=[q,new G(`sessionStorage`,q.prefix)]
,mv=new Set
,hv=0
;function gv(e){return mv.add(e),()=>void mv.delete(e)}
function _v(e){let t=t=>t.includes(`.session.${e}.`)
;for(let t
 of mv)t(e);
lc(t);
for(let e
 of pv)for(let n
 of e.keys(``).filter(t))e.remove(n);
el()
}
function ey(e){_v(e),q.set(lv,e),q.remove(lv)
}
globalThis.addEventListener?.(`storage`,({key:e,newValue:t})=>{e===q.prefix+lv&&t&&_v(JSON.parse(t))
});
var ty=e=>e.type===`closed`&&e.why===`asked`&&e.by===void 0
,ny=e=>e instanceof W&&e.code===`session_erased`
;async function ry(e){await Y(`GET /v1/sessions/{session}`,{path:{session:e}}).catch(t=>ny(t)&&ey(e))
}
function iy(){let e=pv.flatMap(e=>e.keys(``).filter(t=>!(/(^|\.)desk\./.test(t)&&!t.includes(`desk.${J.peek()?.agent}.session.`))&&e.get(t)))
;return new Set(e.flatMap(e=>fv.exec(e)?.[1]??[]))}
async function ay(){hv=Date.now();
for(let e
 of iy())J.peek()&&await ry(e)
}
globalThis.addEventListener?.(`focus`,()=>Date.now()-hv>=uv&&ay());
var oy={before:18e5,retry:6e4}
,sy=1e3
,cy=2**31-1
,ly=class{constructor(e,t){this.state=L(`connecting`),this.models=L(new Map),this.tokenChangesAtAttempt=0,this.resumedByServer=new Set,this.unopened=new Set,this.options=t,this.user=e,this.tokenChangesAtConnect=X.done,this.socket=this.createSocket()
}
createSocket(){return new ls({network:rc,path:()=>`v1/agents/me/ws?watches=${this.models.value.size-this.resumedByServer.size}`,token:()=>(this.tokenChangesAtAttempt=X.done,J.value?.token??this.user.token),onFrame:e=>this.receive(e),onConnect:()=>this.onConnect(),onDisconnect:()=>{for(let e
 of this.models.value.values())e.thread.disconnected();
this.state.value=`reconnecting`
},onEnd:()=>this.end(`token_expired`),onLost:e=>this.isStillSignedIn(e),busy:()=>[...this.models.value.values()].some(e=>e.thread.busy),pingAfterMs:sy})}
start(){this.socket.start(),this.scheduleRenewal(),ay()
}
stop(){clearTimeout(this.renewTimer),this.socket.stop();
for(let e
 of this.models.value.values())e.thread.disconnected();
this.state.value=`ended`
}
get lastReceivedAt(){return this.socket.lastReceivedAt}
send(e){return this.socket.send(e)}
probe(){this.socket.probe()
}
open(e,{serverStarts:t,serverResumes:n,...r}={}){let i=this.models.value.get(e)
;if(i)return i;let a=new cv({session:e,store:this.options.store,isMe:e=>e.agent===J.value?.agent,token:()=>J.peek()?.token??``,transmit:t=>void this.socket.send({...t,session:e}),reconnect:()=>this.socket.reconnect(),probe:()=>this.socket.probe(),...r})
;return this.models.value=new Map(this.models.value).set(e,a),n&&this.resumedByServer.add(e),this.unopened.delete(e)&&!t&&!n&&this.socket.send({op:`unwatch`,session:e}),(t||n?this.socket.open:this.socket.send({op:`watch`,session:e,from:a.thread.resume()}))&&a.thread.connected(),a}
adopt(e){this.resumedByServer.delete(e)
}
rewatch(e){let t=this.models.value.get(e)
;t&&this.socket.send({op:`watch`,session:e,from:t.thread.resume()})&&t.thread.connected()
}
close(e){let t=this.models.value.get(e)
;if(!t)return;this.socket.send({op:`unwatch`,session:e}),this.resumedByServer.delete(e),t.dispose();
let n=new Map(this.models.value)
;n.delete(e),this.models.value=n
}
onConnect(){this.tokenChangesAtConnect=this.tokenChangesAtAttempt,this.unopened.clear(),this.state.value=`connected`;
for(let{session:e,thread:t}
of this.models.value.values())this.resumedByServer.has(e)||this.socket.send({op:`watch`,session:e,from:t.resume()});
for(let{thread:e}
of this.models.value.values())e.connected();
this.options.onConnect?.()
}
receive(e){e.token&&J.value?.agent===this.user.agent&&(lu({...J.value,...e.token}),this.scheduleRenewal());
let t=e.session??e.ack?.session??e.refused?.session
,n=t?this.models.value.get(t):void 0
;if(t&&e.refused?.code===`session_erased`)ey(t);
else if(n?.receive(e))return;t&&e.event&&this.unopened.add(t),this.options.onFrame(e)
}
async isStillSignedIn(e){if(this.state.value=`reconnecting`,e%3!=0)return!0;try{await Y(`GET /v1/agents/me`,{})
}catch(e){return!(e instanceof W)||e.status!==401||(this.end(e.code),!1)}return!0}
end(e){X.pending?X.pending.then(()=>this.state.peek()!==`ended`&&this.end(e)):X.done===this.tokenChangesAtConnect?(this.stop(),uu(e)):(this.tokenChangesAtConnect=X.done,this.socket.stop(),this.socket=this.createSocket(),this.start())
}
scheduleRenewal(){clearTimeout(this.renewTimer);
let e=Date.parse(J.value?.expires_at??``)
;if(Number.isNaN(e))return;let t=e-Date.now()
,n=Math.min(cy,Math.max(0,t-Math.min(oy.before,t/2)))
;this.renewTimer=setTimeout(()=>void this.renew(),n)
}
async renew(){let{value:e}=J
;if(e){try{let t=await Y(`POST /v1/agents/me/token`,{body:{}})
;J.peek()===e&&lu({...e,...t})
}catch(e){if(!(e instanceof W)||!e.retryable)return;await so(oy.retry)
}this.scheduleRenewal()
}}
}
,uy=8
;function dy(e={}){let{isOpen:t=!1,side:n=`below`,gap:r=4,hasAnchorWidth:i}=e
,a=ot(null)
,o=ot(null)
,s=ot(!1)
,c=()=>{let e=a.current?.getBoundingClientRect()
;if(!e||!o.current)return;let{style:t}=o.current
;i&&(t.width=`${e.width}px`);
let{offsetWidth:s,offsetHeight:c}=o.current
,l=getComputedStyle(o.current).direction===`rtl`?e.right-s:e.left
,u=e.top-r-c
,d=e.bottom+r
,f=n===`below`?d+c<=innerHeight-uy:u<=uy
;t.left=`${Math.max(uy,Math.min(l,innerWidth-s-uy))}px`,t.top=`${f?d:Math.max(uy,u)}px`
}
;return at(()=>{(t||s.current)&&o.current?.togglePopover(t),s.current=t,t&&c()
}),{anchor:a,box:o,place:c}}
function fy({label:e,icon:t,showsLabel:n,form:r,id:i,class:a,lazy:o,text:s,onToggle:c,children:l}){let u=R(!1)
,d=ut()
,f=i??`menu-${d}`
,p=dy()
;return Q(S,{children:[Q(`span`,{ref:p.anchor,class:`opener`,children:Q(mh,{small:!0,bare:!!n,popovertarget:f,...n?{}:{iconLabel:e},title:e,class:a,children:[Q(t,{...n?{}:{size:`small`}}),n&&Q(`span`,{class:`word`,children:s??e})]})}),Q(`div`,{ref:p.box,id:f,popover:`auto`,role:`group`,"aria-label":e,class:`menu`,onBeforeToggle:({newState:e})=>u.value=e===`open`,onToggle:e=>{let t=e.currentTarget
;c?.(t.matches(`:popover-open`)),t.matches(`:popover-open`)&&(p.place(),py(t))
},onClick:e=>{!r&&e.target.closest(`button`)&&e.currentTarget.hidePopover()
},onKeyDown:e=>{if(r||![`ArrowDown`,`ArrowUp`].includes(e.key))return;let t=[...e.currentTarget.querySelectorAll(`button`)]
;t[(t.indexOf(document.activeElement)+(e.key===`ArrowDown`?1:-1)+t.length)%t.length]?.focus(),e.preventDefault()
},children:(!o||u.value)&&l})]})}
function py(e){e.contains(document.activeElement)||e.querySelector(`[autofocus], input, select, button`)?.focus()
}
var my=e=>{let t=document.getElementById(e)
;t?.togglePopover()&&py(t)
}
,hy={ı:`i`,ß:`ss`,ø:`o`,ł:`l`,đ:`d`,æ:`ae`,œ:`oe`,ς:`σ`}
,gy=e=>e.normalize(`NFKD`).replace(/\p{M}/gu,``).toLowerCase().replace(/[ıßøłđæœς]/g,e=>hy[e]??e).trim()
,_y=new Map([[`ArrowDown`,1],[`ArrowUp`,-1]])
,e2=({key:e})=>_y.has(e)
,t2=e=>e.key===`Enter`&&!e.isComposing
;function n2(e){let t=R(0)
,n=R(0)
,{id:r,count:i,at:a=t,picks:o=t2,onPick:s,onDismiss:c,followsPointer:l}=e
,u=e=>Math.max(0,Math.min(e,i-1))
,d=e=>`${r}-${e}`
,f=u(a.value)
;return P(()=>void document.getElementById(d(f))?.scrollIntoView({block:`nearest`}),[f,n.value]),{active:f,activeId:i>0?d(f):void 0,moveTo(e){a.value=e,n.value+=1
},onKey(e){let t=u(a.peek())
,n=_y.get(e.key)
;if(n)a.value=(t+n+i)%Math.max(1,i);
else if(o(e))s(t,e);
else if(e.key===`Escape`&&c)c();
else return!1;return e.preventDefault(),!0},option:e=>({id:d(e),role:`option`,tabIndex:-1,"aria-selected":e===f,onPointerMove:l?()=>a.value=e:void 0,onPointerDown:e=>e.preventDefault(),onClick:()=>{a.value=e,s(e)
}})}}
var r2=50
;function i2(e,t){let n=gy(t).split(/\s+/)
,r=e.filter(({label:e,hint:t=``,value:r})=>{let i=gy(`${e} ${t} ${r}`)
;return n.every(e=>i.includes(e))})
,[i=``]=n
,a=gy(t)
,o=({label:e})=>gy(e)===a?0:1
,s=({label:e})=>+!gy(e).startsWith(i)
;return r.sort((e,t)=>o(e)-o(t)||(e.group===t.group?s(e)-s(t):0))}
var a2=(e,t)=>e.find(({value:e})=>e===t)??e.find(({value:e,label:n})=>[e,n].some(e=>gy(e)===gy(t)))
;function o2({name:e,label:t,choices:n,text:r,onText:i,hint:a,error:o,onChoose:s,emptyText:c}){let l=ut()
,u=R(!1)
,{anchor:d,box:f}=dy({isOpen:u.value,hasAnchorWidth:!0})
,p=R(!1)
,m=!p.value&&a2(n,r)!==void 0
,h=i2(n,m?``:r)
,g=h.slice(0,r2)
,_=e=>{let t=d.current?.value??r
;return t===r?g[e]:i2(n,t)[0]}
,v=e=>{e&&i(e.label),e&&s?.(e),p.value=!1,u.value=!1
}
;at(()=>{d.current&&d.current.value!==r&&(d.current.value=r)
},[r]);
let y=n2({id:`${l}-list`,count:g.length,picks:({key:e})=>e===`Enter`&&_(0)!==void 0,onPick:(e,t)=>v(t?_(e):g[e]),onDismiss:()=>u.value=!1})
,b=e=>{u.value=e&&n.length>0,y.moveTo(Math.max(0,m?g.findIndex(({label:e})=>e===r):0))
}
;return Q(`div`,{class:`labelled choose`,children:[Q(`label`,{class:`label`,for:l,children:t}),Q(`input`,{ref:d,id:l,name:e,class:`field`,role:`combobox`,autocomplete:`off`,dir:`auto`,placeholder:a,"aria-expanded":u.value,"aria-controls":`${l}-list`,"aria-autocomplete":`list`,"aria-activedescendant":u.value?y.activeId:void 0,"aria-invalid":o?!0:void 0,"aria-describedby":o?`${l}-trouble`:void 0,onInput:({currentTarget:e})=>{p.value=!0,i(e.value),b(!0),y.moveTo(0)
},onClick:()=>{p.value=!1,b(!0)
},onBlur:()=>b(!1),onKeyDown:e=>{(u.value?!y.onKey(e):!e2(e))||(e2(e)&&!u.value&&b(!0),e.preventDefault(),e.stopPropagation())
}}),Q(`div`,{id:`${l}-list`,ref:f,popover:`manual`,role:`listbox`,"aria-label":t,class:`menu choices`,children:[g.map((e,t)=>Q(`div`,{...y.option(t),"data-value":e.value,children:[Q(`span`,{class:`cut`,dir:`auto`,children:e.label}),Q(`span`,{class:`soft small-text cut`,children:e.status||(e.hint??e.group)})]},e.value+e.group)),(g.length===0||h.length>r2)&&Q(`div`,{tabIndex:-1,class:`soft`,role:`option`,"aria-selected":`false`,"aria-disabled":`true`,children:g.length>0?V(`choose.more`):c??V(`choose.none`)})]}),o&&Q(`p`,{class:`trouble`,id:`${l}-trouble`,role:`alert`,children:o})]})}
function s2(){let e=[...new URLSearchParams(location.search)].filter(([,e])=>e!==``)
;return Object.fromEntries(e)}
var c2=L(s2())
;addEventListener(`popstate`,()=>c2.value=s2());
function l2(e,{step:t=!1}={}){let n=Object.entries({...c2.peek(),...e}).filter(([,e])=>e!==``)
,r=new URLSearchParams(n).toString()
,i=`${location.pathname}${r&&`?${r}`}`
;t?history.pushState(null,``,i):history.replaceState(null,``,i),c2.value=Object.fromEntries(n)
}
function u2(e,t=()=>l2(e,{step:!0})){let n=Object.entries({...c2.value,...e}).filter(([,e])=>e!==``)
;return{href:`?${new URLSearchParams(n)}`,onClick:e=>{e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),t())
}}}
var d2=100
,f2=3e3
,p2=nr(()=>{let e=new Map
;for(let{nick:t}
of Z.value?.agents??[])e.set(t,(e.get(t)??0)+1);
return e})
,m2=({agent:e,nick:t})=>(p2.value.get(t)??0)>1?`${t} (${e})`:t||e
,h2=({away_until:e})=>e&&Date.parse(e)>ic.now()?V(`colleague.away`,{day:to(e)}):``
;function g2(e){let t=ld(e)
;return[pd(e),t&&h2(t)].filter(Boolean).join(` · `)}
function _2(e,t=``,n=!1){let r=st(()=>L(new Map),[ei(()=>Z.value?.revision).value,t,n])
,i=td.value?[...new Set(e(e=>r.value.get(e)===!0))]:[]
;P(()=>{if(i.length===0)return;let e=async e=>{if(!n&&typeof r.peek().get(e)==`boolean`)return;let i=await sd({q:e,unit:t,availability:n}).catch(()=>null)
;r.value=new Map(r.peek()).set(e,i)
}
,a=setTimeout(()=>i.map(e),d2)
,o=setInterval(()=>i.map(e),f2)
;return()=>{clearTimeout(a),clearInterval(o)
}},[JSON.stringify(i),r]);
let a=i.some(e=>e!==``&&!r.value.has(e))
;at(()=>a?function(){let e=new AbortController
,t=e=>{e instanceof KeyboardEvent&&(e.key!==`Enter`||e.isComposing)||(e.preventDefault(),e.stopPropagation())
}
;for(let n
 of[`keydown`,`submit`])addEventListener(n,t,{capture:!0,signal:e.signal});
return()=>e.abort()}():void 0,[a]);
let o=i.some(e=>r.value.get(e)===null)
;return V(a?`choose.searching`:o?`choose.failed`:`choose.none`)}
function e4(e,t=!0,n=``){return P(()=>{if(!t)return;ud();
let e=setInterval(()=>td.peek()||ud(),f2)
;return()=>clearInterval(e)},[t]),_2(()=>t?[e.trim()]:[],n,t)}
function t4({label:e,choices:t,chosen:n,onChange:r,unit:i}){let a=R(null)
,o=_2(()=>a.value===null?[]:[a.value.trim()],i)
;return Q(`div`,{class:`colleague-field`,onFocusOut:()=>a.value=null,onKeyDownCapture:e=>e.key===`Enter`&&e.preventDefault(),children:Q(o2,{name:`colleague`,label:e,hint:V(`choose.colleague`),choices:t,emptyText:o,text:a.value??n,onText:e=>{a.value=e,e||r(``)
},onChoose:({value:e})=>{a.value=null,r(e)
}})})}
var n4=[30,60,120,300,600,1800]
,r4=new G(`localStorage`,`holdfast.watch.`)
,i4=L(r4.get(`limit`)??120)
,a4=nr(()=>{let e=Number(c2.value.limit)
;return e>0?e:i4.value})
;function o4(e){i4.value=e,r4.set(`limit`,e)
}
function s4(e){if(!e)return{seconds:0,part:0,heat:``};let t=Math.max(0,Math.floor((m_.value-Date.parse(e))/1e3))
;return{seconds:t,part:Math.min(1,t/a4.value),heat:function(e,t){return e>=t?`hot`:e>=t*2/3?`warm`:``}(t,a4.value)}}
function c4(e,t){let n=URL.createObjectURL(new Blob([e],{type:`application/octet-stream`}))
;Object.assign(document.createElement(`a`),{href:n,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}
function l4(e,t){let n=new Intl.NumberFormat(z.peek()).format(.5).includes(`,`)?`;`:`,`
,r=e=>{let t=e.replace(/^[=+@-]/,`'$&`)
;return/[",;\r\n]/.test(t)?`"${t.replaceAll(`"`,`""`)}"`:t}
;c4(`﻿${t.map(e=>`${e.map(r).join(n)}\r
`).join(``)}`,e)
}
var u4=e=>l4(`passwords.csv`,[[`name`,`password`],...e.map(({name:e,password:t})=>[e,t])])
;function d4(e,t){if(e===null||t===null)return``;let n=Math.round(t*1e3)-Math.round(e*1e3)
;return n>100?`hot`:n>0?`warm`:``}
function f4(e){return new Set(e).size===1?e[0]??null:null}
var p4=new G(`sessionStorage`,`holdfast.unanswered.`)
;function m4(e,t){p4.clear(``),p4.set(`session.${e}.draft.question`,t.replace(/\s+/g,` `))
}
function h4(){let[e=``]=p4.keys(``)
,t=p4.get(e)??``
;return p4.clear(``),t}
var g4=`_preview`
;export{r1 as $,q as $n,it as $r,ip as $t,ly as A,td as An,ca as Ar,om as At,h0 as B,sf as Bn,R as Br,gp as Bt,a2 as C,af as Cn,eo as Cr,ph as Ct,fy as D,ld as Dn,da as Dr,cp as Dt,gy as E,Z as En,ha as Er,fm as Et,ny as F,fd as Fn,pi as Fr,np as Ft,p1 as G,iu as Gn,sr as Gr,ah as Gt,m1 as H,au as Hn,sn as Hr,gf as Ht,ty as I,of as In,fi as Ir,mm as It,i1 as J,J as Jn,ct as Jr,lp as Jt,o1 as K,gl as Kn,L as Kr,_f as Kt,gv as L,tf as Ln,z as Lr,sh as Lt,ry as M,lf as Mn,ra as Mr,hm as Mt,ay as N,dd as Nn,ia as Nr,em as Nt,my as O,md as On,to as Or,hp as Ot,ey as P,hd as Pn,B as Pr,hf as Pt,__ as Q,mu as Qn,ut as Qr,uh as Qt,cv as R,nf as Rn,hi as Rr,lh as Rt,o2 as S,nd as Sn,ma as Sr,ih as St,n2 as T,ef as Tn,ga as Tr,gm as Tt,l1 as U,nu as Un,an as Ur,pm as Ut,h1 as V,Y as Vn,si as Vr,th as Vt,c1 as W,uu as Wn,nr as Wr,dp as Wt,m_ as X,tu as Xn,ot as Xr,pp as Xt,h_ as Y,ou as Yn,lt as Yr,fh as Yt,e1 as Z,ru as Zn,at as Zr,rm as Zt,e4 as _,op as _n,H as _r,gh as _t,d4 as a,cm as an,el as ar,a_ as at,l2 as b,rf as bn,V as br,um as bt,c4 as c,ap as cn,ac as cr,e_ as ct,a4 as d,fp as dn,W as dr,lg as dt,P as ei,sp as en,cl as er,n1 as et,s4 as f,ch as fn,_o as fr,cg as ft,g2 as g,rh as gn,so as gr,rg as gt,m2 as h,mp as hn,U as hr,og as ht,f4 as i,e as ii,rp as in,hc as ir,o_ as it,dv as j,ud as jn,oa as jr,nm as jt,dy as k,uf as kn,pa as kr,tm as kt,n4 as l,nh as ln,tc as lr,_g as lt,h2 as m,_m as mn,oo as mr,sg as mt,m4 as n,t as ni,dh as nn,mc as nr,i_ as nt,l4 as o,am as on,cc as or,n_ as ot,t4 as p,lm as pn,lo as pr,ug as pt,g_ as q,hl as qn,st as qr,sm as qt,h4 as r,n as ri,im as rn,_c as rr,r_ as rt,u4 as s,tp as sn,ic as sr,gg as st,g4 as t,S as ti,dm as tn,gc as tr,s_ as tt,o4 as u,oh as un,G as ur,mg as ut,_2 as v,pf as vn,ao as vr,mh as vt,i2 as w,gd as wn,no as wr,eh as wt,c2 as x,pd as xn,fa as xr,up as xt,u2 as y,Q as yn,io as yr,hh as yt,iv as z,cf as zn,ei as zr,_p as zt};