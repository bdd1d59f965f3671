const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./account-forms.js`,`./forms.css`]))=>i.map(i=>d[i])
;var e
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
function b(e,t,n){var r
,i
,a
,o={}
,s=arguments.length
;for(a in t)a==`key`?r=t[a]:a==`ref`&&typeof e!=`function`?i=t[a]:o[a]=t[a];
return s>2&&(o.children=s>3?_.call(arguments,2):n),x(e,o,r,i,null)}
function x(n,r,i,a,o){var s={type:n,props:r,key:i,ref:a,__k:null,__:null,__b:0,__e:null,__c:null,constructor:f,__v:o||++t,__i:-1,__u:0}
;return!o&&e.vnode&&e.vnode(s),s}
function S(e){return e.children}
function C(e,t){this.props=e,this.context=t,this.__g=0
}
function ee(e,t){if(t!=null){for(var n
;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=`function`||e.props.__P)return null}return e.__&&ee(e.__,e.__i+1)}
function w(t){(8&t.__g||(t.__g|=8,r.push(t),a++))&&i==e.debounceRendering||((i=e.debounceRendering)||queueMicrotask)(T)
}
function T(){try{for(var t
,n
,s
,c
,l
,u
,d
,p=1
;r.length;)if(e.__k&&e.__k(),r.length>p&&r.sort(o),t=r.shift(),p=r.length,t&&8&t.__g&&(l=t.__P)&&(c=(n=t.__v).__e,u=[],d=[],(s=v({constructor:f},n)).__v=n.__v+1,e.vnode&&e.vnode(s),ce(l,s,n,t.__n,l.namespaceURI,32&n.__u?[c]:null,u,c||ee(n),32&n.__u,d),s.__v=n.__v,s.__.__k[s.__i]=s,E(u,s,d),n.__=n.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
}finally{(a=r.length)&&(i||queueMicrotask)(T)
}}
function te(e,t,n,r,i,a,o,s,c,l,u){var d
,f
,h
,_
,v
,y
,b
,x=r.__k||m
;for(g(t)||(t=[t]),c=ne(n,t,x,c,y=t.length),d=0;d<y;d++)(h=n.__k[d])!=null&&(f=~h.__i&&x[h.__i]||p,h.__i=d,b=ce(e,h,f,i,a,o,s,c,l,u),_=h.__e,(f.ref!=h.ref||8&f.__u)&&(f.ref&&D(f.ref,null,h,f),h.ref&&u.push(h.ref,h.__c||_,h)),v||=_,!(4&h.__u)||h.__v&&c&&c==f.__e&&typeof h.type==`function`?typeof h.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=re(h,c,e,!f.__v),f.__&&(f.__=f.__e=null),h.__u&=-21);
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
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=b[a]=x(null,o):g(o)?o=b[a]=x(S,{children:o}):o.constructor===f&&o.__b?o=b[a]=x(o.type,o.props,o.key,o.ref,o.__v):b[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=ie(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>h?v--:i<h&&v++),typeof o.type!=`function`&&(o.__u|=4))):b[a]=null;
if(y){for(u=[],d=[],a=0;a<i;a++)if((o=b[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,d[a]=v+1
}for(v=u.length;a--;)d[a]&&(d[a]==v?v--:b[a].__u|=4)
}if(_)for(a=0;a<h;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=ee(s)),fe(s,s));
return r}
function re(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=re(o,t,n,!1));
return t}for(t&&!t.parentNode&&(t=ee(e))&&!t.parentNode&&(t=null),s=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;
for(s!=c&&(!r&&n.moveBefore&&s.parentNode?n.moveBefore(s,t):n.insertBefore(s,t||null)),t=s;(t&&=t.nextSibling)&&t.nodeType==8&&!t.data.startsWith(`$s`););return t}
function ie(e,t,n,r){var i
,a=e.key
,o=e.type
,s=t[n]
,c=s&&!(2&s.__u)
;if(s===null&&a==null||c&&a==s.key&&o==s.type)return n;if(r>+!!c){for(i=n-1;i>=0;i--)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i;for(i=n+1;i<t.length;i++)if((s=t[i])&&!(2&s.__u)&&a==s.key&&o==s.type)return i}return-1}
function ae(e,t,n){n??=``,t[0]==`-`?e.setProperty(t,n):e[t]=n
}
function oe(e,t,n,r,i){var a
,o
;if(t==`style`){if(typeof n==`string`)e.style.cssText=n;
else{if(typeof r==`string`&&(e.style.cssText=r=``),r)for(t in r)n&&t in n||ae(e.style,t);
if(n)for(t in n)r&&n[t]===r[t]||ae(e.style,t,n[t])
}}else if(t[0]==`o`&&t[1]==`n`)typeof n!=`function`&&(n=null),(e.__e||={})[t]=n,n&&typeof r==`function`||(o=u[t]||(u[t]=se(t)),(e.__a||={})[t]=l,a=t!=(t=t.replace(c,`$1`)),(t=t.slice(2))[0]<`a`&&(t=t.toLowerCase()),n?e.addEventListener(t,o,a):e.removeEventListener(t,o,a));
else{if(i==`http://www.w3.org/2000/svg`)t=t.replace(/xlink(H|:h)/,`h`).replace(/sName$/,`s`);
else if(t!=`width`&&t!=`height`&&t!=`href`&&t!=`list`&&t!=`form`&&t!=`tabIndex`&&t!=`download`&&t!=`rowSpan`&&t!=`colSpan`&&t!=`role`&&t!=`popover`&&t in e)try{e[t]=n??``;
return}catch{}if(typeof n==`function`)return;n==null||!1===n&&t[4]!=`-`?e.removeAttribute(t):e.setAttribute(t,t==`popover`&&n==1?``:n)
}}
function se(t){return function(n){var r=this.__e
;if(r){if(r=r[t],n[s]==null)n[s]=l++;
else if(n[s]<this.__a[t])return;return r(e.event?e.event(n):n)}}}
function ce(t,n,r,i,a,o,s,c,l,u){var d
,p
,h
,g
,_
,b
,x
,w
,T
,ne
,re
,ie
,ae
,oe
,se
,ce
,E
,D
,O=n.type
;if(n.constructor!==f)return null;128&r.__u&&(l=32&r.__u,d=r.__c.__z)&&(n.__u|=l,p=o=[],d.nodeType==8?c=le(d,o):o.push(d),c=o[0]||c),(d=e.__b)&&d(n);
e:if(typeof O==`function`){h=s.length;
try{if(w=n.props,T=(d=O.prototype)&&d.render,ne=(d=O.contextType)&&i[d.__c],re=d?ne?ne.props.value:d.__:i,(g=r.__c)?(n.__c=g,2&g.__g&&(g.__g|=1)):(T?n.__c=g=new O(w,re):(n.__c=g=new C(w,re),g.constructor=O,g.render=pe),ne&&ne.sub(g),g.state||(g.state={}),g.__n=i,g.__g|=8,g.__h=[],g.__k=[]),T&&(g.__s||(g.__s=g.state),O.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=v({},g.__s)),v(g.__s,O.getDerivedStateFromProps(w,g.__s)))),_=g.props,b=g.state,g.__v=n,r.__c){if(w!==_&&T&&!O.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(w,re),n.__v==r.__v&&!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&!1===g.shouldComponentUpdate(w,g.__s,re)){n.__v!=r.__v&&(g.props=w,g.state=g.__s,g.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),m.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&s.push(g),c=ee(r);
break e}g.componentWillUpdate&&g.componentWillUpdate(w,g.__s,re),T&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(_,b,x)
})
}else T&&!O.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),T&&g.componentDidMount&&g.__h.push(g.componentDidMount);
g.context=re,g.props=w,g.__P=t,g.__g&=-5,ie=e.__r,ae=T?1:25;
do g.__g&=-9,ie&&ie(n),d=g.render(g.props,g.state=g.__s,g.context);
while(8&g.__g&&--ae);T&&(m.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(i=v({},i,g.getChildContext())),T&&r.__c&&g.getSnapshotBeforeUpdate&&(x=g.getSnapshotBeforeUpdate(_,b)),oe=d&&d.type===S&&d.key==null?d.props.children:d,w.__P&&(d=c,a=(t=w.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&fe(e,e)
}),r.__k=null),c=r.__k&&ee(r,0)),c=te(t,oe,n,r,i,a,o,s,c,l,u),w.__P&&(n.__e=null,c=d),n.__u&=-161,p&&p.some(y),g.__h.length&&s.push(g),1&g.__g&&(g.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(E=o.indexOf(c||void 0))||(E=o.length);(D=o[E-1])&&D.nodeType==8;)E--;
for(;E<o.length;E++)if(D=o[E]){if(o[E]=null,se){if(D==ce)break}else{if(D.nodeType!=8)break;D.data.startsWith(`$s`)&&(ce=le(se=D))
}}}if(!se){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
se=c
}(d=le(se=n.__c.__z||(n.__c.__z=se)))?(n.__e=se,c=d):n.__e=c,c&&=c.nextSibling
}else o&&o.some(y)
}else n.__e=r.__e;
n.__k||=r.__k||[],n.__k.some(function(e){e&&(e.__=n)
}),t&&t.then||ue(n),(d=r.__c)&&d.__v!=n&&((n.__c=d).__v=n),e.__e(t,n,r)
}}else c=n.__e=de(r.__e,n,r,i,a,o,s,l,u,t);
return(d=e.diffed)&&d(n),c}
function le(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function ue(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(ue))
}
function E(t,n,r){for(var i=0
;i<r.length;)D(r[i++],r[i++],r[i++]);
e.__c&&e.__c(n,t),t.some(function(n){try{t=n.__h,n.__h=[],t.some(function(e){e.call(n)
})
}catch(t){e.__e(t,n.__v)
}})
}
function de(t,n,r,i,a,o,s,c,l,u){var d
,f
,m
,g
,v
,b
,x
,S
,C=r.props||p
,w=n.props
,T=n.type
;if(T==`svg`?a=`http://www.w3.org/2000/svg`:T==`math`?a=`http://www.w3.org/1998/Math/MathML`:a||=`http://www.w3.org/1999/xhtml`,o){for(d=0;d<o.length;d++)if((v=o[d])&&(T?v.localName==T:v.nodeType==3)){t=v,o[d]=null;
break}}if(!t){if(S=u.ownerDocument||document,!T)return S.createTextNode(w);t=S.createElementNS(a,T,w.is?w:u),c&&=(e.__m&&e.__m(n,o),!1),o=null
}if(T){if(u=T==`template`&&t.content||t,o=T==`textarea`&&w.defaultValue!=null?null:o&&_.call(u.childNodes),!c&&o)for(C={},d=0;d<t.attributes.length;d++)C[(v=t.attributes[d]).name]=v.value;
for(d in C)v=C[d],d==`dangerouslySetInnerHTML`?m=v:d==`children`||d in w||d==`value`&&`defaultValue`in w||d==`checked`&&`defaultChecked`in w||oe(t,d,null,v,a);
for(d in w)v=w[d],d==`children`?g=v:d==`dangerouslySetInnerHTML`?f=v:d==`value`?b=v:d==`checked`?x=v:c&&typeof v!=`function`||C[d]===v||oe(t,d,v,C[d],a);
f?(c||m&&(f.__html==m.__html||f.__html==t.innerHTML)||(t.innerHTML=f.__html),n.__k=[]):(m&&(t.textContent=``),(T==`foreignObject`||a==`http://www.w3.org/1998/Math/MathML`&&h.test(T))&&(a=`http://www.w3.org/1999/xhtml`),te(u,g,n,r,i,a,o,s,o?o[0]:r.__k&&ee(r,0),c,l),o&&o.some(y)),c&&T!=`textarea`||(d=`value`,T==`progress`&&b==null?t.removeAttribute(d):b==null||b===t[d]&&(T!=`progress`||b)||oe(t,d,b,C[d],a),d=`checked`,x!=null&&x!=t[d]&&oe(t,d,x,C[d],a))
}else C===w||c&&t.data==w||(t.data=w);
return t}
function D(t,n,r,i){try{typeof t==`function`?n?n.__x=t(n)||1:(i&&=i.__c||i.__e)&&(n=i.__x)&&(i.__x=null,typeof n==`function`?n():t(null)):t.current=n
}catch(t){e.__e(t,r)
}}
function fe(t,n,r){var i
,a
,o
,s
;if(e.unmount&&e.unmount(t),!(i=t.ref)||i.current&&i.current!=t.__e||D(i,null,n,t),i=t.__c){if(i.componentWillUnmount)try{i.componentWillUnmount()
}catch(t){e.__e(t,n)
}i.__P=i.__n=null
}if(i=t.__k)for(s=0;s<i.length;s++)i[s]&&fe(i[s],n,typeof t.type!=`function`||r&&!t.props.__P);
r||((i=t.__c)&&(i=i.__z)&&(a=le(i,o=[]))&&(i==t.__e&&o.some(y),y(a),y(i)),y(t.__e)),t.__e=t.__c=t.__=null
}
function pe(e,t,n){return this.constructor(e,n)}
function O(t,n){var r
,i
,a
,o
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=x(S,{children:[t]}),a=[],o=[],ce(n,n.__k,i||p,p,n.namespaceURI,i?null:n.firstChild?_.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),E(a,n.__k,o),n.__k.props.children=null
}
function me(e){function t(e){var n
,r
;return this.getChildContext||(n=new Set,(r={})[t.__c]=this,this.getChildContext=function(){return r},this.shouldComponentUpdate=function(e){this.props.value!=e.value&&n.forEach(function(e){e.__g|=4,w(e)
})
},this.sub=function(e){n.add(e);
var t=e.componentWillUnmount
;e.componentWillUnmount=function(){n.delete(e),t&&t.call(e)
}
}),e.children}
return t.__c=`__cC`+d++,t.__=e,t.Provider=(t.Consumer=function(e,t){return e.children(t)}).contextType=t,t}
e={__e:function(e,t,n,r){for(var i
,o
,s
;t=t.__;)if((i=t.__c)&&(t=i.__v)&&!(1&i.__g)){i.__g|=4;
try{if((s=(o=i.constructor)&&o.getDerivedStateFromError)&&i.setState(o.getDerivedStateFromError(e)),i.componentDidCatch&&(i.componentDidCatch(e,r||{}),s=1),s&&8&i.__g)return void(i.__g|=2)}catch(t){e=t
}}throw a=0,e}},t=0,n=function(e){return e!=null&&e.constructor===f},C.prototype.setState=function(e,t){var n=this.__s
;n&&n!=this.state||(n=this.__s=v({},this.state)),typeof e==`function`&&(e=e(v({},n),this.props)),e&&(v(n,e),this.__v&&(t&&this.__k.push(t),w(this)))
},C.prototype.forceUpdate=function(e){this.__v&&(this.__g|=4,e&&this.__h.push(e),w(this))
},C.prototype.render=S,r=[],a=0,o=function(e,t){return e.__v.__b-t.__v.__b},s=Symbol(),c=/(PointerCapture)$|Capture$/i,l=0,u={},d=0;
var he={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,ge
,k
,_e
,et=Object.is
,tt=0
,nt=[]
,rt=[]
,A=e
,it=A.__r
,at=A.diffed
,ot=A.__c
,st=A.unmount
;function ct(e){var t=ge++
;A.__h&&A.__h(k,t,tt||e),tt=0;
var n=k.__H||(k.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function lt(e){return tt=1,ut(cn,e)}
function ut(e,t,n){var r
,i=ct(2)
;return i.t=e,i.__c||(i.__=[n?n(t):cn(void 0,t),function(e){var t=(i.__N||i.__)[0]
,n=i.t(t,e)
;et(t,n)||(i.__N=[n,i.__[1]],i.__c.setState({}))
}],i.__c=k,k.__f||(k.__f=!0,k.shouldComponentUpdate=(r=k.shouldComponentUpdate,function(e,t,n){var i=this.__H
;if(!i)return!0;var a=!1
,o=this.props!=e
;if(i.__.some(function(e){e.__N&&(a=!0,et(e.__[0],e.__N[0])||(o=!0))
}),r){var s=r.call(this,e,t,n)
;return a?s||o:s}return!a||o}))),i.__}
function j(e,t){var n=ct(3)
;!A.__s&&sn(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,k.__H.__h.push(n))
}
function dt(e,t){var n=ct(4)
;!A.__s&&sn(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,k.__h.push(n))
}
function ft(e){return tt=5,pt(function(){return{current:e}},[])}
function pt(e,t){var n=ct(7)
;return sn(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function mt(e,t){return tt=8,pt(function(){return e},t)}
function ht(e){var t=k.context[e.__c]
,n=ct(9)
;return n.c=e,t?(n.__??(n.__=!0,t.sub(k)),t.props.value):e.__}
function gt(){for(var e=ct(11)
,t=k.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}
function _t(e){for(var t
,n=[]
,r=function(){try{an(t)
}catch(r){e?A.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=rt.shift();)r();
rt=n
}
function en(){var e
;do for(_t(1);e=nt.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(an),t.__h.some(on),t.__h=[]
}catch(n){t.__h=[],A.__e(n,e.__v)
}}while(rt.length)}
A.__k=_t,A.__r=function(e){it&&it(e);
var t=e.__c
,n=t.__H
;n&&(k==t?t.__h=[]:(n.__h.some(an),n.__h.some(on)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),k=t,ge=0
},A.diffed=function(e){at&&at(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&rn(nt.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),k=null
},A.__c=function(e,t){t.some(function(e){try{e.__h.some(an),e.__h=e.__h.filter(function(e){return!e.__||on(e)})
}catch(t){e.__h=[function(){throw t}]
}}),ot&&ot(e,t)
},A.unmount=function(e){st&&st(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,rn(rt.push(r))
}else an(r)
}catch(e){t=e
}}),r.__H=void 0,t&&A.__e(t,r.__v))
};
var tn=typeof requestAnimationFrame==`function`
;function nn(e){var t=function(){clearTimeout(n),tn&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=tn&&requestAnimationFrame(t)
}
function rn(e){e!=1&&_e==A.requestAnimationFrame||((_e=A.requestAnimationFrame)||nn)(en)
}
function an(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function on(e){e.__c=e.__()
}
function sn(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!et(t,e[n])})}
function cn(e,t){return typeof t==`function`?t(e):t}
var ln=Symbol.for(`preact-signals`)
;function un(){if(N>1)N--;
else{var e
,t=!1
;for((function(){var e=er
;for(er=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();mn!==void 0;){var n=mn
;for(mn=void 0,hn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&rr(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(hn=0,N--,t)throw e}}
function dn(e){if(N>0)return e();_n=++gn,N++;
try{return e()}finally{un()
}}
var fn
,M=void 0
;function pn(e){var t=M
,n=fn
;fn=M=void 0;
try{return e()}finally{M=t,fn=n
}}
var mn=void 0
,N=0
,hn=0
,gn=0
,_n=0
,er=void 0
,tr=0
;function nr(e){if(M!==void 0){var t=e.n
;if(t===void 0||t.t!==M)return t={i:0,S:e,p:M.s,n:void 0,t:M,e:void 0,x:void 0,r:t},M.s!==void 0&&(M.s.n=t),M.s=t,e.n=t,32&M.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=M.s,t.n=void 0,M.s.n=t,M.s=t),t}}
function P(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
P.prototype.brand=ln,P.prototype.h=function(){return!0},P.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?pn(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},P.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&pn(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},P.prototype.subscribe=function(e){var t=this
;return dr(function(){var n=t.value
;pn(function(){return e(n)})
},{name:`sub`})},P.prototype.valueOf=function(){return this.value},P.prototype.toString=function(){return this.value+``},P.prototype.toJSON=function(){return this.value},P.prototype.peek=function(){var e=this
;return pn(function(){return e.value})},Object.defineProperty(P.prototype,"value",{get:function(){var e=nr(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(hn>100)throw Error(`Cycle detected`);{let e=this
;N!==0&&hn===0&&e.l!==_n&&(e.l=_n,er={S:e,v:e.v,i:e.i,o:er})
}this.v=e,this.i++,tr++,N++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{un()
}}}});
function F(e,t){return new P(e,t)}
function rr(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function ir(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function ar(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function or(e,t){P.call(this,void 0,t),this.x=e,this.s=void 0,this.g=tr-1,this.f=4
}
or.prototype=new P,or.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===tr))return!0;if(this.g=tr,this.f|=1,this.i>0&&!rr(this))return this.f&=-2,!0;var e=M
;try{ir(this),M=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return M=e,ar(this),this.f&=-2,!0},or.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}P.prototype.S.call(this,e)
},or.prototype.U=function(e){if(this.t!==void 0&&(P.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},or.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(or.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=nr(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}});
function I(e,t){return new or(e,t)}
function sr(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){N++;
var n=M
;M=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,cr(e),t}finally{M=n,un()
}}}
function cr(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,sr(e)
}
function lr(e){if(M!==this)throw Error(`Out-of-order effect`);ar(this),M=e,this.f&=-2;
try{8&this.f&&cr(this)
}finally{un()
}}
function ur(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,fn&&fn.push(this)
}
ur.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},ur.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,sr(this),ir(this),N++;
var e=M
;return M=this,lr.bind(this,e)},ur.prototype.N=function(){2&this.f||(this.f|=2,this.u=mn,mn=this)
},ur.prototype.d=function(){this.x=void 0,this.f|=8,1&this.f||cr(this)
},ur.prototype.dispose=function(){this.d()
};
function dr(e,t){var n=new ur(e,t)
;try{n.c()
}catch(e){throw n.d(),e}var r=n.d.bind(n)
;return r[Symbol.dispose]=r,r}
var fr
,pr
,mr
,hr=typeof window<`u`&&!!window.__PREACT_SIGNALS_DEVTOOLS__
,gr=[]
,_r=[]
;dr(function(){fr=this.N
})();
function ei(t,n){e[t]=n.bind(null,e[t]||function(){})
}
function ti(e){if(mr){var t=mr
;mr=void 0,t()
}mr=e&&e.S()
}
function ni(e){var t=this
,r=e.data
,i=L(r)
;i.name=`ReactiveDom`,i.value=r;
var a=pt(function(){for(var e=t
,r=t.__v
;r=r.__;)if(r.__c){r.__c.__$f|=4;
break}var a=I(function(){var e=i.value.value
;return e===0?0:!0===e?``:e||``})
,o=I(function(){return!Array.isArray(a.value)&&!n(a.value)})
,s=dr(function(){if(this.N=ui,o.value){var t=a.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,c=t.__$u.d
;return t.__$u.d=function(){s(),c.call(this)
},[o,a]},[])
,o=a[0]
,s=a[1]
;return o.value?s.peek():s.value}
ni.displayName=`ReactiveTextNode`,Object.defineProperties(P.prototype,{constructor:{configurable:!0,value:b(S,null).constructor},type:{configurable:!0,value:ni},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),ei(`__b`,function(e,t){if(ti(),pr=void 0,typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof P&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
}}e(t)
}),ei(`__r`,function(e,t){if(e(t),t.type!==S){ti();
var n
,r=t.__c
;r&&(r.__$f&=-2,(n=r.__$u)===void 0&&(r.__$u=n=function(e,t){var n
;return dr(function(){n=this
},{name:t}),n.c=e,n}(function(e){return function(){var t
;hr&&((t=this.y)==null||t.call(this)),e.__$f|=1,e.setState({})
}}(r),typeof t.type==`function`?t.type.displayName||t.type.name:``))),pr=r,ti(n)
}}),ei(`__e`,function(e,t,n,r){ti(),pr=void 0,e(t,n,r)
}),ei(`diffed`,function(e,t){ti(),pr=void 0;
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
;l===void 0?(l=ri(n,c,u,i),a[c]=l):l.o(u,i)
}}e(t)
});
function ri(e,t,n,r){var i=t in e&&e.ownerSVGElement===void 0
,a=F(n)
;return{o:function(e,t){a.value=e,r=t
},d:dr(function(){this.N=ui;
var n=a.value.value
;r[t]!==n&&(r[t]=n,i?e[t]=n:n!=null&&(!1!==n||t[4]===`-`)?e.setAttribute(t,n):e.removeAttribute(t))
})}}
ei(`unmount`,function(e,t){if(typeof t.type==`string`){var n=t.__e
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
}),ei(`__k`,function(e){return pn(e)}),ei(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),C.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function L(e,t){return pt(function(){return F(e,t)},[])}
function ii(e,t){var n=ft(e)
;return n.current=e,pr.__$f|=4,pt(function(){return I(function(){return n.current()},t)},[])}
var ai=typeof requestAnimationFrame>`u`?setTimeout:function(e){var t=function(){clearTimeout(n),cancelAnimationFrame(r),e()
}
,n=setTimeout(t,35)
,r=requestAnimationFrame(t)
}
,oi=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function si(){dn(function(){for(var e
;e=gr.shift();)fr.call(e)
})
}
function ci(){gr.push(this)===1&&(e.requestAnimationFrame||ai)(si)
}
function li(){dn(function(){for(var e
;e=_r.shift();)fr.call(e)
})
}
function ui(){_r.push(this)===1&&(e.requestAnimationFrame||oi)(li)
}
function di(e,t){var n=ft(e)
;n.current=e;
var r=pr
;j(function(){return dr(function(){if(this.N=ci,!(r&&8&r.__$f))return n.current()},t)},[])
}
var R=F(`en`)
,fi=F(null)
,pi=[`ar`,`fa`,`he`,`ur`]
,mi=`en`
,hi=[]
,gi=e=>`⁨${e}⁩`
;function _i(e,t={}){let n=F({code:`en`,texts:e})
,r=async r=>{let i=t[r]
;n.value=i?{code:r,texts:(await i()).default}:{code:`en`,texts:e}
}
;return hi.push(r),mi!==`en`&&r(mi).catch(()=>{}),(t,r={})=>{let{code:i,texts:a}=n.value
,o=a[t]??e[t]
;return function(e,t,n){return e.replace(/\{(\w+)\}/g,(e,r)=>{let i=t[r]
;return typeof i==`number`?new Intl.NumberFormat(n).format(i):i??e})}(typeof o==`object`?ea(o,i,r):String(o),r,i)}}
function ea(e,t,{count:n=0}){return e[new Intl.PluralRules(t).select(Number(n))]??e.other}
function ta(e,t){for(let n
 of e){let e=n.toLowerCase().split(/[-_]/)[0]??``
;if(t.includes(e))return e}return`en`}
async function na(e,t){let n=ta([fi.peek()??``,...e],t)
;mi=n;
try{await Promise.all(hi.map(e=>e(n)))
}catch{await Promise.all(hi.map(e=>e(`en`)))
}R.value=e.find(e=>e.toLowerCase().startsWith(n))??n,document.documentElement.lang=R.value,document.documentElement.dir=pi.includes(n)?`rtl`:`ltr`
}
var ra=(function(){let e=typeof document<`u`&&document.createElement(`link`).relList
;return e&&e.supports&&e.supports(`modulepreload`)?`modulepreload`:`preload`})()
,ia=function(e,t){return new URL(e,t).href}
,aa={}
,oa={}
,sa=function(e){return e.pathname.endsWith(`.css`)}
,ca=function(e,t,n){if(t in e)return e[t];let r=n()
;if(!r){e[t]=void 0;
return}let i=r.then(()=>{e[t]=void 0
},n=>{throw delete e[t],n})
;return e[t]=i,i}
,z=function(e,t,n){let r=Promise.resolve()
;if(t&&t.length>0){let e
,i=document.querySelector(`meta[property=csp-nonce]`)
,a=i?.nonce||i?.getAttribute(`nonce`)
;r=function(e){return Promise.all(e.map(e=>Promise.resolve(e).then(e=>({status:`fulfilled`,value:e}),e=>({status:`rejected`,reason:e}))))}(t.map(t=>{var r
;t=ia(t,n);
let i=(r=t,import.meta.resolve?new URL(import.meta.resolve(r)):new URL(r,import.meta.url))
,o=sa(i)
;return ca(aa,i.href,()=>{if(e===void 0){e={all:new Set,styles:new Set};
let t=document.getElementsByTagName(`link`)
;for(let n=t.length-1
;n>=0;n--){let r=t[n]
;e.all.add(r.href),r.rel===`stylesheet`&&e.styles.add(r.href)
}}let t=o?e.styles:e.all
,n=o?oa[i.href]:void 0
;if(!n&&t.has(i.href))return;let r=document.createElement(`link`)
;if(r.rel=o?`stylesheet`:ra,o||(r.as=`script`),r.crossOrigin=``,r.href=i.href,a&&r.setAttribute(`nonce`,a),n&&delete oa[i.href],n?.isConnected?n.replaceWith(r):document.head.appendChild(r),o)return new Promise((e,t)=>{let n=a=>{r.removeEventListener(`load`,n),r.removeEventListener(`error`,n),a.type===`error`?(oa[i.href]=r,t(Error(`Unable to preload CSS for ${i}`))):e(a)
}
;r.addEventListener(`load`,n),r.addEventListener(`error`,n)
})})}).filter(e=>e!==void 0))
}function i(e){let t=new Event(`vite:preloadError`,{cancelable:!0})
;if(t.payload=e,window.dispatchEvent(t),!t.defaultPrevented)throw e}
return r.then(t=>{for(let e
 of t||[])e.status===`rejected`&&i(e.reason);
return e().catch(i)})}
,la={ar:()=>z(()=>import(`./customer-ar.js`),[],import.meta.url),de:()=>z(()=>import(`./customer-de.js`),[],import.meta.url),es:()=>z(()=>import(`./customer-es.js`),[],import.meta.url),fr:()=>z(()=>import(`./customer-fr.js`),[],import.meta.url),it:()=>z(()=>import(`./customer-it.js`),[],import.meta.url),ja:()=>z(()=>import(`./customer-ja.js`),[],import.meta.url),nl:()=>z(()=>import(`./customer-nl.js`),[],import.meta.url),pl:()=>z(()=>import(`./customer-pl.js`),[],import.meta.url),pt:()=>z(()=>import(`./customer-pt.js`),[],import.meta.url),tr:()=>z(()=>import(`./customer-tr.js`),[],import.meta.url),zh:()=>z(()=>import(`./customer-zh.js`),[],import.meta.url)}
,ua=[`en`,...Object.keys(la)]
,da=_i(he,la)
,fa=[`byte`,`kilobyte`,`megabyte`,`gigabyte`]
;function pa(e){let t=e<1e3?0:Math.min(3,Math.floor(Math.log2(e)/10)||1)
,n=e/1024**t
,r=t?`short`:`long`
,i={style:`unit`,unit:fa[t]??`byte`,unitDisplay:r,maximumFractionDigits:+(n<10)}
;return new Intl.NumberFormat(R.value,i).format(n)}
var ma={too_large:`refused.tooLong`,malformed_field:`refused.text`,session_closed:`refused.ended`,session_stopped:`refused.ended`,not_in_session:`refused.gone`,wrong_session:`refused.gone`,no_session:`refused.gone`,token_missing:`refused.gone`,token_bad:`refused.gone`,token_expired:`refused.gone`,too_fast:`refused.busy`,too_many:`refused.busy`,too_many_sessions:`refused.busy`,no_service:`refused.service`,identity_required:`refused.signIn`,identity_bad:`refused.signIn`,file_too_large:`refused.fileLarge`,files_full:`refused.fileFull`,too_many_files:`refused.fileFull`,file_type:`refused.fileType`,file_harmful:`refused.fileHarmful`,no_agent_yet:`refused.fileEarly`,files_off:`refused.files`,no_file_store:`refused.files`}
,ha=({code:e,limit:t=0})=>da(e&&ma[e]||`refused.other`,{size:pa(t)})
,ga=new Map
;function _a(e,t){let n=`${R.value} ${e}`
,r=ga.get(n)
;if(r)return r;let i=new Intl.DateTimeFormat(R.value,t)
;return ga.set(n,i),i}
function eo(e){try{return new Intl.DisplayNames([R.value],{type:`language`}).of(e)??e}catch{return e}}
var to={hour:`numeric`,minute:`2-digit`}
,no=e=>_a(`time`,to).format(new Date(e))
,ro=e=>_a(`clock`,{...to,second:`2-digit`}).format(new Date(e))
,io=e=>_a(`full`,{dateStyle:`full`,timeStyle:`short`}).format(new Date(e))
;function ao(e,t){let n=e=>new Date(e).setHours(12,0,0,0)
;return Math.round((n(t)-n(e))/864e5)}
function oo(e){let t=new Intl.RelativeTimeFormat(R.value,{numeric:`auto`}).format(e,`day`)
;return t.charAt(0).toLocaleUpperCase(R.value)+t.slice(1)}
function so(e,t=Date.now()){let n=ao(e,t)
;if(n===0||n===1)return oo(-n);let r=new Date(e).getFullYear()===new Date(t).getFullYear()
,i={weekday:`long`,day:`numeric`,month:`long`}
;return _a(r?`day`:`year`,r?i:{...i,year:`numeric`}).format(new Date(e))}
function co(e,t=Date.now()){let n=new Date(e).getFullYear()===new Date(t).getFullYear()
,r={day:`numeric`,month:`short`}
;return _a(n?`short`:`shortYear`,n?r:{...r,year:`numeric`}).format(new Date(e))}
function lo(e,t=Date.now()){let n=ao(t,e)
;return n===0?no(e):Math.abs(n)===1?`${oo(n)} ${no(e)}`:`${n>0&&n<7?_a(`weekday`,{weekday:`short`}).format(new Date(e)):co(e,t)} ${no(e)}`}
var uo={"event.queued":`In queue: {queue}`,"event.offered":`Offered to {agent}`,"event.offerEnded":`{agent} did not accept the offer`,"event.assigned":`Assigned to {agent}`,"event.concluded":`{agent} completed wrap-up`,"event.transferred":`Transferred to {to}`,"event.disposition":`Outcome: {code}`,"event.note":`Note`,"talk.original":`Masked in the transcript. Visible to you until {time}.`,"event.customerData":`{name} (customer)`,"event.data":`Saved: {data}`,"event.idle":`The chat is inactive and will close soon`,"event.stopped":`Conversation completed`,"event.toColleagues":`Internal note from {name}`,"event.toSupervisors":`{name} to supervisors`,"event.toOne":`{name} to {only}`,"event.identified":`Linked to a contact (unverified)`,"event.identifiedVerified":`Linked to a contact (verified)`,"event.relinked":`Linked to another contact`,"event.invited.consult":`{from} asked {to} for a consult`,"event.invited.conference":`{from} invited {to} to a conference`,"event.invitationDeclined":`{name} declined the invitation`,"event.invitationTimedOut":`The invitation to {name} expired`,"event.invitationUnavailable":`{name} is unavailable for the invitation`,"event.invitationCancelled":`The invitation to {name} was canceled`,"event.consultBegan":`{name} joined as a consultant, hidden from the customer`,"event.consultEnded":`The consult with {name} ended`,"event.warmTransfer":`Warm transfer to {name}`,"event.taken":`{name} took the conversation`,"event.parked":`Snoozed until {due}`,"event.parkedToClose":`Snoozed; closes on {due}`,"event.unparked":`Resumed`,"event.unparked.message":`Open again: the customer wrote`,"event.unparked.due":`Open again: it is due, a reply failed, or a related email arrived`,"event.tags":`Tags: {changes}`,"event.contactTags":`Contact tags: {changes}`,"event.completing":`{name} completed this conversation`,"event.completingSpam":`{name} marked this conversation as spam`,"event.undone":`{name} undid that`,"event.keptOpen":`It stays open, because something changed before it closed`,"event.linked.merged_from":`{name} merged another conversation into this one`,"event.linked.merged_into":`{name} merged this conversation into another one`,"event.linked.forward_answered":`The forward was answered`,"event.linked.reopens":`{name} reopened this conversation`,"event.followedUp":`Followed up in a later conversation`,"event.followUpDismissed":`{name} dismissed the follow-up`,"event.missedFirstReply":`The deadline for the first reply was missed`,"event.missedNextReply":`The deadline for the next reply was missed`,"workbin.own":`Me`,"workbin.personal":`{name}`,"tags.find":`Find a tag`,"tags.create":`Create the tag “{tag}”`,"tags.remove":`Remove tag {tag}`,"part.failed":`This part of the page did not load. Please reload the page.`,"form.cancel":`Cancel`,"form.close":`Close`,"deferred.closed":`Asked to leave a message: outside opening hours`,"deferred.unstaffed":`Asked to leave a message: no agent was signed in`,"deferred.full":`Asked to leave a message: the queue was full`,"deferred.slow":`Asked to leave a message: the wait was long`,"customer.numbered":`Customer {number}`,"customer.visitor":`Visitor {code}`,"role.customer":`Customer`,"role.recipient":`Recipient`,"role.agent":`Agent`,"role.supervisor":`Supervisor`,"role.bot":`Bot`,"role.flow":`Automated message`,"role.system":`System`,"role.integration":`Integration`,"page.all":`Pages`,"page.inbox":`Inbox`,"page.contacts":`Contacts`,"page.watch":`Monitor`,"page.responses":`Responses`,"page.reports":`Reports`,"page.admin":`Admin`,"self.menu":`{name}: account and sign out`,"self.language":`Language`,"self.browserLanguage":`Same as browser`,"self.secondFactor":`Two-step verification`,"self.signOut":`Sign out`,"password.change":`Change password`,"password.choose":`Choose a password`,"password.temporary":`Your password is temporary. Choose your own to continue.`,"password.current":`Current password`,"password.new":`New password`,"password.hint":`at least {length} characters`,"password.again":`Repeat the new password`,"password.save":`Save password`,"password.done":`Your password has been changed. Your other devices are signed out.`,"password.short":`The new password must have at least {length} characters.`,"password.differs":`The two entries of the new password differ.`,"password.same":`The new password must differ from the current one.`,"password.wrong":`The current password is incorrect.`,"password.none":`You sign in with your company account. Change your password there.`,"status.keys":`Shortcuts:`,"status.current":`Updated {time}`,"status.lost":`Offline. Last updated {time}`,"status.away":`Offline. Reconnecting…`,"choose.colleague":`Find a colleague`,"choose.more":`Type to find more`,"choose.searching":`Searching…`,"choose.failed":`The search is unavailable. Trying again…`,"choose.none":`No matches`,"signIn.title":`Sign in to Holdfast`,"signIn.name":`Name or email`,"signIn.forgot":`Forgot password?`,"signIn.password":`Password`,"signIn.go":`Sign in`,"signIn.silent":`The server is not responding. Try again in a moment.`,"refused.offerOver":`The offer expired or was accepted by another agent.`,"refused.notAssigned":`This conversation is not assigned to you. Accept or join it first.`,"refused.signedOut":`You were signed out. Sign in again to continue your conversations.`,"refused.signIn":`Incorrect name or password.`,"refused.attempts":`Too many attempts. Try again in a minute.`,"refused.state":`This action is not possible in your current status.`,"refused.target":`This queue or agent no longer exists. Choose another.`,"refused.disposition":`This outcome no longer exists. Choose another.`,"refused.notAllowed":`You do not have permission to do this.`,"refused.atCapacity":`You do not have enough free capacity. Complete or snooze a conversation first.`,"refused.alreadyAssigned":`Another agent has already taken this conversation.`,"refused.alreadyInvited":`This colleague or queue is already invited or taking part.`,"refused.noConsult":`This invitation or consult has already ended.`,"refused.notAsync":`Conversations of this service cannot be snoozed.`,"refused.actionOpen":`Still open: an action is waiting for approval. Approve or decline it first.`,"refused.unreadMessages":`Still open: the customer has just written. Read the new message first.`,"refused.noTag":`This tag no longer exists. Choose another.`,"refused.noContact":`This contact does not exist or belongs to another unit.`,"refused.sameContact":`These are already the same contact.`,"refused.notMerged":`These contacts are no longer merged.`,"refused.versionConflict":`The contact was changed in the meantime. Save again to apply your changes to the new version.`,"refused.replyWindowClosed":`The reply window is closed. Send a template, or wait until the customer writes.`,"refused.optedOut":`The customer has opted out of messages on this channel.`,"refused.noChannel":`This channel is no longer configured.`,"refused.noTemplate":`This template is no longer configured.`,"refused.noMessage":`This message is no longer available.`,"refused.notFailed":`This message has already been sent again.`,"refused.alreadySent":`A message to a channel cannot be retracted.`,"refused.retractExpired":`It is too late to retract this message.`,"refused.noIdentifier":`This visitor cannot be blocked, because they gave no email address, phone number or customer number.`,"refused.onHold":`A legal hold protects this data. An admin must release it first.`,"refused.erased":`This conversation was erased.`,"refused.levelTooLow":`This feature is not enabled on the server.`,"refused.alreadyClosed":`The conversation is already closed. You can reopen it.`,"refused.differentCustomer":`Not merged: these conversations may belong to different people.`,"refused.alreadyAnswered":`Not sent: a colleague has just replied. Read their reply first.`,"colleague.away":`Away until {day}`,"event.waitReturned":`The previous conversation needs a reply again. An answer may not have been delivered.`,"event.inInbox":`Waiting for the team`,"event.folded":`{count} events`,"wait.seconds":`{count} s`,"wait.minutes":`{count} min`,"wait.hours":`{count} h`,"wait.days":`{count} d`}
,fo=[`en`,`de`]
,B=_i(uo,{de:()=>z(()=>import(`./staff-de.js`),[],import.meta.url)})
;function V(e,t=e){if(t&&t!==e)return t;let n=e.replaceAll(`_`,` `).trim()
;return n.charAt(0).toLocaleUpperCase()+n.slice(1)}
var po=e=>e.replace(/`([^`]*)`/g,`“$1”`)
;function H(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var mo=e=>20+Math.random()*Math.min(4e3,100*2**e)
,ho=e=>new Promise(t=>setTimeout(t,e))
;function go(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var _o=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
,es=(e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``)
,ts=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,ns=e=>e===0||e===429||e>=500
,U=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return ns(this.status)}
}
,rs=6e5
;function is(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var as=class{constructor(e){this.clock=new ts,this.turn=0,this.uid=()=>H(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:o,signal:s,onProgress:c,timeoutMs:l=1e4}=t
,[u,d=``]=e.split(` `)
,f
,p
,m=new AbortController
,h=()=>m.abort()
,g=setTimeout(h,l)
,_=this.options.fetch??(c&&globalThis.XMLHttpRequest?ss(e=>{clearTimeout(g),g=setTimeout(h,l),c?.(e)
}):fetch)
;s?.addEventListener(`abort`,h);
try{f=await _(this.url(is(d,t)),{method:u,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:m.signal,keepalive:o}),p=await f.text()
}catch{throw new U(0)}finally{clearTimeout(g),s?.removeEventListener(`abort`,h),n===this.turn&&!(f&&f.status<500)&&(this.turn+=1)
}this.clock.sync(f.headers.get(`Date`));
let v=cs(p)
;if(f.ok)return v;throw new U(f.status,v,f.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:rs}
,a={...t().query,id:this.uid()}
;return ls(()=>r.signal?.aborted?os():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function os(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var ss=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;function cs(e){try{return e?JSON.parse(e):null}catch{return null}}
async function ls(e,t=()=>{}){for(let n=0
;;n+=1)try{return await e()}catch(e){if(!(e instanceof U)||!e.retryable)throw e;t(e),await ho(Math.max(e.retryAfterMs,mo(n)))
}}
var us=200
,ds=4e3
,fs=4
,ps=4
,ms=5e3
,hs=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(ds,Math.max(us,fs*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>ps?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*ms?!1:(this.refilledAt=t+ms,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(ds,t-e)-this.responseTime)/4)
}
}
,gs={visible:1500,hidden:25e3}
,_s={after:15e3,shortest:500,spread:2500}
,ec=1
,tc=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new hs(Math.random()),this.socket=null,this.second=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=go([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===ec&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??gs.visible:gs.hidden}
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
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>_s.after?_s.shortest+Math.random()*_s.spread:0}
async drop(e){let t=this.opened
,n=t&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),t&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(n?this.connect():this.retryTimer=setTimeout(()=>this.connect(),mo(this.attempt)+this.idleDelay()))
}
}
;function nc(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}}
var rc=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,W=class{constructor(e,t){this.area=nc(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||rc(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{rc(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&rc(r,e,n.getItem(e))).catch(this.fail))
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
,ic=3e3
,ac=e=>`${e.seq} ${e.at} ${e.type}`
,oc=0
;function sc(){return oc=Math.max(oc+1,Date.now()*1e3)}
var cc=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===ac(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,ac(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??H)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:sc(),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},ic),this.sendNext()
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
;if(!a||a.state===`sent`)return this.changed();ns(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(a.state=`refused`,a.refusal=e,a.frame.text?this.persist(a):this.unpersist(a),this.changed())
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
;function lc(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}
var uc=30
,dc=8e3
,fc=class{constructor(e){this.mine=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new cc({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.mine.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.mine.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),dc))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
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
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&es(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),_o(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.mine.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.mine.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=uc?this.flush():this.flushTimer=setTimeout(()=>this.flush(),uc-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,pc=import.meta.url
,mc=new URL(`..`,pc)
,hc=class{constructor(e,t){this.announced=new W(`localStorage`,`holdfast.signOuts.${e}.`),this.handledByTab=new W(`sessionStorage`,this.announced.prefix),this.handled=new Map(this.handledByTab.keys(``).map(e=>[e,this.handledByTab.get(e)])),this.clearTab=t;
for(let e
 of[`storage`,`pageshow`])globalThis.addEventListener?.(e,()=>this.check());
this.check()
}
announce(e){this.announced.set(e,H()),this.handle(e)
}
check(){for(let e
 of this.announced.keys(``))this.announced.get(e)!==this.handled.get(e)&&this.handle(e)
}
handle(e){let t=this.announced.get(e)
;this.handled.set(e,t),this.handledByTab.set(e,t),this.clearTab(e)
}
}
,gc=new as({urls:[mc.href]})
,{clock:_c,request:el}=gc
,tl=new Map
,nl=new W(`sessionStorage`,`holdfast.tab.`)
;function rl(e,t){let n=e.prefix+t
,r=tl.get(n)
;if(r)return r;let i=F(nl.get(n)??e.get(t)??``)
;return dr(()=>{nl.set(n,i.value),i.value?e.set(t,i.value):e.remove(t)
}),tl.set(n,i),i}
function il(e){for(let[t,n]
of tl)e(t)&&(n.value=``);
for(let t
 of nl.keys(``).filter(e))nl.remove(t)
}
var al=new Map
,ol
,sl=e=>new Promise((t,n)=>{e.onsuccess=()=>t(e.result),e.onerror=n
})
;async function cl(e){try{if(!ol){let e=indexedDB.open(`holdfast.drafts`)
;e.onupgradeneeded=()=>e.result.createObjectStore(`files`),ol=sl(e)
}return await sl(e((await ol).transaction(`files`,`readwrite`).objectStore(`files`)))}catch{}}
var ll=e=>JSON.parse(e||`[]`)
,ul=e=>e.length?JSON.stringify(e):``
;function dl(e){let t=H()
;return al.set(t,e),cl(n=>n.put(e,t)),{id:t,name:e.name,size:e.size}}
var fl=async({id:e})=>al.get(e)??cl(t=>t.get(e))
;async function pl(){let e=[...al.keys(),...await cl(e=>e.getAllKeys())??[]].map(String)
,t=[`localStorage`,`sessionStorage`].map(e=>new W(e,`holdfast.`)).flatMap(e=>e.keys(``).map(t=>e.get(t))).join()
;for(let n
 of e.filter(e=>!t.includes(e)))al.delete(n),await cl(e=>e.delete(n))
}
function ml(){let e=new URLSearchParams(globalThis.location?.hash.slice(1))
,t=e.get(`account`)
;return t?{kind:`link`,link:{account:t,key:e.get(`key`)??``,expires:Number(e.get(`expires`))||0}}:null}
var hl=F(ml())
;globalThis.addEventListener?.(`hashchange`,()=>ml()&&location.reload());
function gl(){let e=new URLSearchParams(globalThis.location?.search)
;return e.has(`state`)&&(e.has(`code`)||e.has(`error`))}
var G=new W(`sessionStorage`,`holdfast.desk.`)
,K=new W(`localStorage`,`holdfast.`)
,_l=new W(`localStorage`,`holdfast.desk.`)
,eu=typeof window<`u`&&window.parent===window
;function tu(){let[,e,t]=eu&&/\bholdfast_open=(\w{32})(\w{32})/.exec(document.cookie)||[]
;return e&&t?{id:e,mask:t}:null}
function nu(e,t){let n=e.length-t.length
,r=[...t].map((t,r)=>e.charCodeAt(n+r)^Number.parseInt(t,16))
;return e.slice(0,n)+String.fromCharCode(...r)}
function ru(){let[e,t]=[_l.get(`me`),tu()]
;if(!e||!t||e.session!==t.id)return null;let n=nu(e.token,t.mask)
;return n.slice(-12)===_l.get(`rejected`)?null:{...e,token:n}}
function iu(e){let t=tu()
;return t&&_l.set(`me`,{...e,token:nu(e.token,t.mask),session:t.id}),ru()?.token===e.token}
var au=()=>G.get(`me`)
,ou=()=>au()??ru()
,su=()=>!au()&&tu()?_l:G
;function cu(e,t,n){typeof window<`u`&&(window.addEventListener(`storage`,({key:r})=>(r===null||r===e.prefix+t)&&n()),window.addEventListener(`pageshow`,({persisted:e})=>e&&n()))
}
var lu=()=>hl.peek()!==null||gl()
,q=F(lu()?null:ou())
,uu=I(()=>q.value?.roles?.includes(`supervisor`)??q.value!==null)
,du=I(()=>q.value?.roles?.includes(`admin`)??!1)
,fu=F()
,pu=(e,t)=>el(e,{token:q.peek()?.token,...t})
,J=pu
,mu=((e,t)=>ls(()=>pu(e,t)))
;function hu(){let e=K.get(`device`)??`desk-${H().slice(0,8)}`
;return K.set(`device`,e),e}
async function gu(e,t,n){let r={agent:e,password:t,device:hu()}
;try{_u(await(n?J(`POST /v1/sign-in/second-factor`,{body:{...r,code:n}}):J(`POST /v1/sign-in`,{body:r})),t)
}catch(n){let r=n instanceof U&&n.code
;if(r!==`second_factor_required`&&r!==`second_factor_setup_required`)throw n;hl.value={kind:r===`second_factor_required`?`code`:`setup`,credentials:{agent:e,password:t}}
}}
function _u(e,t){let{agent:n,token:r,must_change_password:i}=e
;i?hl.value={kind:`temporary`,credentials:{agent:n,password:t},token:r}:id(e)
}
function ed(){hl.value=null,nd()
}
var Y={done:0,pending:null}
;async function td(e){let t=e.then(e=>{Y.done+=1,id(e)
})
;Y.pending=t.catch(()=>{}).then(()=>Y.pending=null),await t
}
function nd(){let e=ou()
;lu()||e?.token===q.peek()?.token||(Y.done+=1,fu.value=void 0,q.value=e)
}
cu(_l,`me`,nd);
function rd({token:e,agent:t,nick:n,roles:r,expires_at:i}){let a=JSON.parse(JSON.stringify({token:e,agent:t,nick:n,roles:r,expires_at:i}))
;return function(e,t){t&&G.remove(`preferences`),(t||au()||!iu(e))&&G.set(`me`,e)
}(a,q.peek()?.agent!==t),a}
function id(e){let t=rd(e)
;fu.value=void 0,hl.value=null,q.value=t
}
function ad(e){let t=q.peek()
;t&&function(e){su()===G?G.remove(`me`):_l.set(`rejected`,e.slice(-12))
}(t.token),fu.value=e,q.value=null
}
var od=`sign_out_unconfirmed`
,sd=6
,cd=new hc(`staff`,e=>{let t=[`desk.${e}.session.`,`admin.${e}.`,`articles.${e}.`,`responses.${e}.`]
;(q.peek()?.agent??e)===e&&t.push(`watch.session.`,`unanswered.`);
let n=new W(`sessionStorage`,`holdfast.`)
;for(let e
 of t)il(t=>t.startsWith(n.prefix+e)),n.clear(e)
})
;async function ld(){let{value:e}=q
,t=su()
;if(ad(),t.remove(`me`),K.set(`signedOut`,!0),e){_l.clear(`${e.agent}.session.`),cd.announce(e.agent),pl();
for(let t=0
;t<sd&&!q.peek();t+=1)try{await J(`POST /v1/sign-out`,{token:e.token,body:{}});
return}catch(e){if(e instanceof U&&e.status===401)return;await ho(mo(t))
}q.peek()||(fu.value=od)
}}
var ud=100
,dd=50
,fd=1e3
,pd=5e3
,md=3e4
,X=F(null)
,hd=F(!1)
,gd=F(void 0)
,_d=I(()=>new Map(X.value?.agents.map(e=>[e.agent,e])))
,ef={requested:new Set,next:[]}
,tf
;async function nf(){return(!tf||Date.now()-tf.at>md)&&(tf={at:Date.now(),loaded:J(`GET /v1/choices`,{})}),{agents:(await tf.loaded)?.agents??[],cursor:null}}
var rf=e=>J(`GET /v1/colleagues`,{query:{limit:ud,...e},timeoutMs:pd}).catch(e=>e instanceof U&&e.status===404?nf():Promise.reject(e))
;function af(e,t=[]){let n=X.peek()
;if(!n)return;let r=new Map([...t,...n.agents,...e].map(e=>[e.agent,e]))
;X.value={...n,agents:[...r.values()]}
}
async function of(e){let{agents:t,cursor:n,available:r}=await rf(e)
;return af(t,t),e.availability&&(gd.value=r),n!==null}
async function sf(){let[e,t]=[ef.next.splice(0),[]]
;try{if(e.length>fd)return af((await nf()).agents);for(let n=0
;n<e.length;n+=dd)t.push(...(await rf({agent:e.slice(n,n+dd).join(`,`)})).agents);
af(t)
}catch{await ho(pd);
for(let t
 of e)ef.requested.delete(t);
af(t)
}}
function cf(e){let t=_d.value.get(e)
;return!t&&e&&hd.value&&!ef.requested.has(e)&&(ef.requested.add(e),ef.next.push(e)===1&&setTimeout(sf)),t}
async function lf(){try{let e=X.peek()
,t=await J(`GET /v1/choices`,{query:e&&!hd.peek()?{}:{agents:`none`,unless:e?.revision??``}})
;if(!t)return!0;let{agents:n,cursor:r}=t.revision?await rf({}):{...t,cursor:null}
;if(t.revision&&t.revision===X.peek()?.revision)return!0;tf=void 0,ef.requested.clear(),dn(()=>{hd.value=r!==null||n.length>ud,X.value={...t,agents:n}
})
}catch(e){e instanceof U&&e.status===404&&(X.value=null)
}return X.value!==null}
var uf=e=>V(e,X.value?.queues.find(t=>t.queue===e)?.title)
,df=e=>V(e,X.value?.services.find(t=>t.service===e)?.title)
,ff=e=>cf(e)?.nick||e
,pf=e=>V(e)
,mf=e=>X.value?.services.find(t=>t.service===e)
,hf=()=>X.value?.contacts===!0
,gf=()=>X.value?.redact_fields===!0
,_f=()=>X.value?.corrections===!0
,ep=e=>X.value?.channels?.find(t=>t.channel===e)
,tp=new Map([[`sms`,`SMS`],[`whatsapp`,`WhatsApp`]])
;function np(e){let t=ep(e)?.title
;return V(e,t&&t!==e?t:tp.get(e))}
var rp=(e,t)=>V(e,mf(t)?.steps?.find(t=>t.step===e)?.title)
,ip=e=>V(e,X.value?.tags?.find(t=>t.tag===e)?.title)
,ap=e=>V(e,X.value?.actions?.find(t=>t.action===e)?.title)
,op=e=>(X.value?.tags??[]).filter(({units:t})=>!e||t.includes(e)).map(({tag:e})=>e)
,sp=(e={})=>Object.entries(e).map(([e,t])=>`${V(e)} ${t}`).join(`, `)
,cp=F([])
;function lp(e){let t=e.match(/^agent:(.*)/)?.[1]
;return t===void 0?V(e,cp.value.find(t=>t.workbin===e)?.title):t===q.value?.agent?B(`workbin.own`):B(`workbin.personal`,{name:ff(t)})}
var up=e=>e.async||e.leave_message
,dp=()=>X.value?.services.some(({inbox:e})=>e)??!1
,fp=Symbol.for(`pv`)
,pp=0
;function Z(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:fp,__v:--pp,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var mp=`M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18`
,Q=e=>({size:t,mirror:n,class:r})=>Z(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,hp=Q(()=>Z(`path`,{d:mp,transform:`scale(0.667)`,"stroke-width":`1.7`}))
,gp=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`2.5`,width:`12`,height:`11`,rx:`2`}),Z(`path`,{d:`M6 2.5v11M8.5 6h3M8.5 9h3`})]}))
,_p=Q(()=>Z(S,{children:[Z(`path`,{d:`M3 12.5a6.2 6.2 0 1 1 10 0`}),Z(`path`,{d:`M8 9.5 10.3 6M8 9.5h0`})]}))
,em=Q(()=>Z(S,{children:[Z(`path`,{d:`M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5`}),Z(`path`,{d:`M2.5 2.5v3h3M8 5v3.2l2 1.3`})]}))
,tm=Q(()=>Z(`path`,{d:`M2.5 2.5v11h11M6 11V8M9 11V4.5M12 11V6.5`}))
,nm=Q(()=>Z(S,{children:[Z(`path`,{d:`M2 5h6M11.6 5H14M2 11h2.2M7.8 11H14`}),Z(`circle`,{cx:`9.8`,cy:`5`,r:`1.8`}),Z(`circle`,{cx:`6`,cy:`11`,r:`1.8`})]}))
,rm=Q(()=>Z(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,im=Q(()=>Z(S,{children:[Z(`circle`,{cx:`7`,cy:`7`,r:`4.5`}),Z(`path`,{d:`M10.4 10.4 14 14`})]}))
,am=Q(()=>Z(S,{children:[Z(`path`,{d:`M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z`}),Z(`path`,{d:`M6 6c0 2.3 1.7 4 4 4`})]}))
,om=Q(()=>Z(S,{children:[Z(`path`,{d:`M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z`}),Z(`path`,{d:`M5.3 7h0M8 7h0M10.7 7h0`})]}))
,sm=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`3`,width:`12`,height:`10`,rx:`2`}),Z(`path`,{d:`M2 6.3h12`})]}))
,cm=Q(()=>Z(S,{children:[Z(`path`,{d:`M14 2.5 2 7.2l4.3 1.9L8.5 13.5z`}),Z(`path`,{d:`M14 2.5 6.3 9.1`})]}))
,lm=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`3`}),Z(`circle`,{cx:`8`,cy:`8`,r:`2.4`}),Z(`path`,{d:`M11.2 4.8h0`})]}))
,um=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`3.5`,width:`12`,height:`9`,rx:`1.5`}),Z(`path`,{d:`M2.5 4.5 8 8.7l5.5-4.2`})]}))
,dm=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`3.4`,r:`1.4`}),Z(`path`,{d:`M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7`})]}))
,fm=Q(()=>Z(S,{children:[Z(`path`,{d:`M3 10V8a5 5 0 0 1 10 0v2`}),Z(`rect`,{x:`2`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`}),Z(`rect`,{x:`11.4`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`})]}))
,pm=Q(()=>Z(`path`,{d:`M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4`}))
,mm=Q(()=>Z(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,hm=Q(()=>Z(S,{children:[Z(`path`,{d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}),Z(`path`,{d:`M5.8 8l1.6 1.6 3-3.4`})]}))
,gm=Q(()=>Z(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,_m=Q(()=>Z(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,eh=Q(()=>Z(S,{children:[Z(`path`,{d:`M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z`}),Z(`circle`,{cx:`8`,cy:`8`,r:`1.7`})]}))
,th=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`8`,height:`8`,rx:`1.5`}),Z(`path`,{d:`M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6`})]}))
,nh=Q(()=>Z(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,rh=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Z(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,ih=Q(()=>Z(`path`,{d:`M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11`}))
,ah=Q(()=>Z(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,oh=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`2.5`}),Z(`path`,{d:`M9.3 5.3l-2.6 5.4`})]}))
,sh=Q(()=>Z(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,ch=Q(()=>Z(`path`,{d:`M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0`}))
,lh=Q(()=>Z(`path`,{d:`M3 8h9.5M8.5 4l4 4-4 4`}))
,uh=Q(()=>Z(`path`,{"stroke-dasharray":`2 2.2`,d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}))
,dh=Q(()=>Z(S,{children:[Z(`circle`,{cx:`6.5`,cy:`5.5`,r:`2.5`}),Z(`path`,{d:`M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4`})]}))
,fh=Q(()=>Z(`path`,{d:`M8 3v10M3 8h10`}))
,ph=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`3.5`,width:`11`,height:`10`,rx:`2`}),Z(`path`,{d:`M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5`})]}))
,mh=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Z(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,hh=Q(()=>Z(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,gh=Q(()=>Z(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,_h=Q(()=>Z(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,eg=Q(()=>Z(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,tg=Q(()=>Z(S,{children:[Z(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),Z(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,ng=Q(()=>Z(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,rg=Q(()=>Z(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,ig=Q(()=>Z(`path`,{d:`M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0`}))
,ag=Q(()=>Z(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
,og=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`6`}),Z(`path`,{d:`M6.3 6.5a1.7 1.7 0 1 1 2.5 1.5c-.5.3-.8.6-.8 1.1M8 11.2h0`})]}))
,sg=Q(()=>Z(`path`,{d:`M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0`}))
,cg=Q(()=>Z(`path`,{d:`M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5`}))
,lg=Q(()=>Z(`path`,{d:`M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14`}))
,ug=Q(()=>Z(`path`,{d:`M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5`}))
,dg=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`5.5`,r:`2.5`}),Z(`path`,{d:`M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4`})]}))
,fg=Q(()=>Z(`path`,{d:`M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5`}))
,pg=Q(()=>Z(`path`,{d:`M3.5 2.5v2L8 9v4.5M12.5 2.5v2L8 9M5.5 11 8 13.5l2.5-2.5`}))
,mg=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.75`}),Z(`path`,{d:`m4 4 8 8`})]}))
;function $({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return Z(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&Z(r,{}),a]})}
function hg({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=gt()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return Z(`div`,{class:`labelled`,children:[Z(`label`,{class:`label`,for:u,children:[e,` `,t&&Z(`span`,{class:`soft`,children:t})]}),i?Z(`select`,{...f,...c,children:[a!==void 0&&Z(`option`,{value:``,children:a}),i.map(e=>Z(`option`,{value:e.value,children:e.label},e.value))]}):r?Z(`textarea`,{rows:r,dir:`auto`,...f,...c}):Z(`input`,{dir:`auto`,...f,...c}),n&&Z(`p`,{class:`trouble`,id:d,children:n})]})}
function gg({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return Z(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?Z(n,{}):i})}
var _g=()=>su().get(`preferences`)
,e_=()=>(_g()??{language:K.get(`language`)}).language
;async function t_(e){e!==fi.peek()&&(fi.value=e,await na(navigator.languages,fo))
}
function n_(e){return su().set(`preferences`,{language:e}),K.set(`language`,e),t_(e)}
fi.value=e_(),cu(_l,`preferences`,()=>void t_(e_()));
async function r_(){if(_g())return;let e=q.peek()?.agent
,t=await mu(`GET /v1/agents/me/account`,{}).catch(()=>null)
;t&&q.peek()?.agent===e&&(t.share_sign_in&&function(){let e=au()
;e&&eu&&(tu()||(document.cookie=`holdfast_open=${H()}${H()}; Path=/; SameSite=Lax`),iu(e)&&G.remove(`me`))
}(),await n_(t.language))
}
var i_=Promise.resolve()
;async function a_(e){let t=()=>n_(e).then(()=>J(`PUT /v1/agents/me/language`,{body:{language:e}}))
;await(i_=i_.then(t,t)).catch(e=>{if(!(e instanceof U)||e.code!==`level_too_low`)throw e})
}
var o_=()=>document.documentElement.lang.startsWith(`de`)?`de`:`en`
;function s_({label:e,class:t,onClose:n,children:r}){let i=ft(null)
,a=ft(!0)
;return dt(()=>{let{current:e}=i
;return e?.showModal(),()=>{a.current=!1,e?.close()
}},[]),Z(`dialog`,{ref:i,class:t,"aria-label":e,onClose:()=>a.current&&n(),onClick:({target:e,currentTarget:t})=>{e===t&&n()
},children:r})}
function c_({title:e,action:t,disabled:n,error:r,isFinal:i,extra:a,onSubmit:o,onClose:s,children:c}){return Z(s_,{label:e,class:`form-dialog`,onClose:s,children:Z(`form`,{onSubmit:e=>{e.preventDefault(),n||o?.(new FormData(e.currentTarget))
},children:[Z(`h2`,{children:e}),c,Z(l_,{text:r}),Z(`div`,{class:`row actions`,children:[a,!i&&Z($,{onClick:s,children:B(t?`form.cancel`:`form.close`)}),t&&Z($,{type:`submit`,primary:!0,disabled:n,children:t})]})]})})}
var l_=({text:e})=>e?Z(`p`,{class:`error-line`,role:`alert`,children:e}):null
;function u_({onSelect:e,detail:t,status:n,children:r,...i}){return Z(`label`,{class:`option`,children:[Z(`input`,{type:`radio`,...i,onChange:e}),Z(`span`,{class:`grow`,children:[Z(`span`,{class:`cut`,dir:`auto`,children:r}),t&&Z(`span`,{class:`small-text soft`,children:t})]}),n&&Z(`span`,{class:`small-text soft`,children:n})]})}
var d_=600
,f_=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,`\\$&`)
;function p_(e){let t=Object.entries(e).sort(([e],[t])=>t.length-e.length).map(([e,t])=>({pattern:RegExp(`^${e.split(`{}`).map(f_).join(`(.*?)`)}$`,`s`),text:t}))
;return function e(n){if(n.length>d_)return n;for(let{pattern:r,text:i}
of t){let t=r.exec(n)?.slice(1)
;if(t)return i.replace(/\{([*-]?)\}/g,(n,r)=>{let i=t.shift()??``
;return r===`*`?e(i):r?``:i})}return n}}
var m_=F(e=>e)
,h_=()=>R.value.toLowerCase().startsWith(`de`)
;dr(()=>{h_()&&z(()=>import(`./server-de.js`).then(e=>m_.value=p_(e.default),()=>{}),[],import.meta.url)
});
var g_=e=>h_()?m_.value(e):e
,__=e=>g_(e)===e?`en`:R.value
,e1={offer_over:`refused.offerOver`,not_assigned:`refused.notAssigned`,not_in_session:`refused.notAssigned`,not_signed_in:`refused.signedOut`,token_missing:`refused.signedOut`,token_bad:`refused.signedOut`,token_expired:`refused.signedOut`,sign_in_failed:`refused.signIn`,too_many_attempts:`refused.attempts`,agent_state:`refused.state`,no_target:`refused.target`,no_disposition:`refused.disposition`,not_allowed:`refused.notAllowed`,at_capacity:`refused.atCapacity`,already_assigned:`refused.alreadyAssigned`,already_answered:`refused.alreadyAnswered`,already_closed:`refused.alreadyClosed`,different_customer:`refused.differentCustomer`,already_invited:`refused.alreadyInvited`,no_consult:`refused.noConsult`,not_async:`refused.notAsync`,unread_messages:`refused.unreadMessages`,action_open:`refused.actionOpen`,no_tag:`refused.noTag`,no_contact:`refused.noContact`,same_contact:`refused.sameContact`,not_merged:`refused.notMerged`,version_conflict:`refused.versionConflict`,reply_window_closed:`refused.replyWindowClosed`,opted_out:`refused.optedOut`,no_channel:`refused.noChannel`,no_template:`refused.noTemplate`,no_message:`refused.noMessage`,not_failed:`refused.notFailed`,already_sent:`refused.alreadySent`,retract_expired:`refused.retractExpired`,no_identifier:`refused.noIdentifier`,on_hold:`refused.onHold`,session_erased:`refused.erased`,level_too_low:`refused.levelTooLow`}
;function t1(e){let t=e.code&&e1[e.code]
;return t?B(t):(e.code===`malformed_field`||e.code===`too_large`)&&e.field&&e.field!==`text`&&g_(e.detail??``)||ha(e)}
var n1=(e,t=t1)=>e instanceof U?t(e.details):String(e)
,r1=class{constructor(e){this.data=F(null),this.problem=F(null),this.generation=0,this.read=e
}
async load(){this.generation+=1;
let{generation:e}=this
;for(let t=0
;e===this.generation;t+=1)try{let t=await this.read()
;if(e!==this.generation)return;this.data.value=t,this.problem.value=null;
return}catch(n){if(!(n instanceof U))throw n;if(!n.retryable){e===this.generation&&(this.problem.value=n);
return}await ho(Math.max(n.retryAfterMs,mo(t)))
}}
cancel(){this.generation+=1
}
}
;function i1(e,t,n=null){let r=pt(()=>new r1(e),[t])
;return j(()=>(r.load(),()=>r.cancel()),[r,n]),r}
function a1(e=t1){let t=L(!1)
,n=L(``)
;return{busy:t,error:n,run:async r=>{if(t.peek())return!1;t.value=!0,n.value=``;
try{return await r(),!0}catch(t){return n.value=n1(t,e),!1}finally{t.value=!1
}}}}
function o1(e){let t=F(null)
,n=!1
,r=()=>{n||(n=!0,e().then(e=>t.value=e,()=>t.value=`failed`))
}
;return setTimeout(r),e=>{r();
let{value:n}=t
;return n===`failed`?Z(`p`,{class:`error-line`,role:`alert`,children:B(`part.failed`)}):n&&Z(n,{...e})}}
var s1=o1(async()=>(await z(async()=>{let{Step:e}=await import(`./account-forms.js`)
;return{Step:e}},__vite__mapDeps([0,1]),import.meta.url)).Step)
,c1=o1(async()=>(await z(async()=>{let{PasswordDialog:e}=await import(`./account-forms.js`)
;return{PasswordDialog:e}},__vite__mapDeps([0,1]),import.meta.url)).PasswordDialog)
,l1=o1(async()=>(await z(async()=>{let{SecondFactorDialog:e}=await import(`./account-forms.js`)
;return{SecondFactorDialog:e}},__vite__mapDeps([0,1]),import.meta.url)).SecondFactorDialog)
;function u1(){let e=q.value?.nick??q.value?.agent??``
,t=L(!1)
,n=L(null)
,r=()=>n.value=null
;return j(()=>void r_(),[]),Z(`div`,{class:`self`,children:[Z(`button`,{type:`button`,popovertarget:`self`,"aria-label":B(`self.menu`,{name:e}),title:e,children:Z(gg,{name:e,highlighted:!0})}),Z(`div`,{id:`self`,popover:`auto`,class:`menu`,onBeforeToggle:({newState:e})=>t.value=e===`open`,children:[Z(`p`,{children:Z(`b`,{dir:`auto`,children:e})}),t.value&&Z(d1,{}),Z($,{small:!0,popovertarget:`self`,onClick:()=>n.value=`password`,children:B(`password.change`)}),Z($,{small:!0,popovertarget:`self`,onClick:()=>n.value=`secondFactor`,children:B(`self.secondFactor`)}),Z($,{small:!0,onClick:()=>void ld(),children:B(`self.signOut`)})]}),n.value===`password`&&Z(c1,{onClose:r}),n.value===`secondFactor`&&Z(l1,{onClose:r})]})}
function d1(){let e=L(``)
,t=t=>{e.value=``,a_(t||null).catch(t=>e.value=n1(t))
}
,n=e=>new Intl.DisplayNames(e,{type:`language`}).of(e)??e
;return Z(S,{children:[Z(hg,{label:B(`self.language`),emptyLabel:B(`self.browserLanguage`),choices:fo.map(e=>({value:e,label:n(e)})),value:fi.value??``,onChange:({currentTarget:{value:e}})=>t(e)}),Z(l_,{text:e.value})]})}
var f1=5e3
,p1=F(_c.now())
,m1=F(!0)
,h1=F(_c.now())
;function g1(e){let t=Date.now()
,n=()=>{let n=e()
;m1.value=Date.now()-(n||t)<f1,n&&(h1.value=n+_c.skew),m1.value&&(p1.value=_c.now())
}
;n();
let r=setInterval(n,1e3)
;return()=>clearInterval(r)}
var _1=e=>Math.max(0,Math.floor((p1.value-Date.parse(e))/1e3))
,e0=[[`days`,86400],[`hours`,3600],[`minutes`,60]]
;function t0(e){let[t,n]=e0.find(([,t])=>e>=t)??[`seconds`,1]
;return B(`wait.${t}`,{count:Math.max(0,Math.floor(e/n))})}
function n0(e){let t=e0.findIndex(([,t])=>e>=t)
,[n,r]=[e0[t],e0[t+1]]
;return!n||!r||e%n[1]<r[1]?t0(e):`${t0(e)} ${t0(e%n[1])}`}
function r0(e){let t=Math.round(e)>=3600
,[n,r]=t?[`hours`,`minutes`]:[`minutes`,`seconds`]
,i=Math.max(0,Math.round(t?e/60:e))
,[a,o]=[B(`wait.${n}`,{count:Math.floor(i/60)}),B(`wait.${r}`,{count:i%60})]
;return i<60?o:i%60?`${a} ${o}`:a}
var i0=e=>e===`inbox`||e===`contacts`
,a0=()=>uu.value||!!q.value?.roles?.includes(`agent`)
,o0=[{page:`inbox`,icon:lg,word:`page.inbox`},{page:`contacts`,icon:dg,word:`page.contacts`,isShown:a0},{page:`watch`,icon:_p,word:`page.watch`,isShown:()=>uu.value},{page:`reports`,icon:tm,word:`page.reports`},{page:`responses`,icon:oh,word:`page.responses`,isShown:()=>uu.value||du.value},{page:`admin`,icon:nm,word:`page.admin`,isShown:()=>du.value}]
,s0=e=>new URL(e||`.`,mc).href
,c0=e=>`${s0(``)}?${new URLSearchParams(e)}`
,l0=`holdfast-desk`
,u0=`holdfast-beside`
;function d0(){try{return window.opener?.name===l0}catch{return!1}}
function f0(e,t,n=!0){return i0(t)?i0(e)?{href:`#${t}`,target:void 0}:{href:`${s0(``)}#${t}`,target:n||d0()?l0:void 0,onClick:({currentTarget:e})=>{d0()&&(e.search=window.opener.location.search)
}}:{href:s0(t),target:i0(e)&&n?u0:void 0}}
function p0({page:e,socket:t,status:n,onKeys:r,isServing:i=!1,class:a,children:o}){return j(()=>g1(()=>t.lastReceivedAt),[t]),j(()=>{i0(e)&&(window.name=l0)
},[e]),Z(`div`,{class:`staff ${a??``}`,children:[Z(`nav`,{class:`rail`,"aria-label":B(`page.all`),children:[Z(hp,{class:`mark`}),o0.filter(({isShown:e})=>e?.()??!0).map(({page:t,icon:n,word:r})=>Z(`a`,{...f0(e,t,i),"aria-current":t===e?`page`:void 0,children:[Z(n,{size:`large`}),Z(`span`,{children:B(r)})]},t)),Z(u1,{})]}),o,Z(`footer`,{class:`status ${m1.value?``:`lost`}`,children:[n,Z(`span`,{class:`grow`}),r&&Z(`button`,{type:`button`,class:`keys`,onClick:r,children:[B(`status.keys`),` `,Z(`kbd`,{children:`?`})]}),Z(m0,{state:t.state.value})]})]})}
function m0({state:e}){let t=ro(h1.value)
;return Z(S,{children:[Z(`span`,{id:`line`,"data-state":e,class:`row as-of`,children:[Z(`span`,{class:`dot ${m1.value?`on`:``}`}),B(m1.value?`status.current`:`status.lost`,{time:t})]}),Z(`span`,{class:`unseen`,role:`status`,children:m1.value?``:B(`status.away`)})]})}
var h0=`popup-`
,g0=500
,_0=()=>window.parent!==window
,ev=()=>window.open(``,`_blank`,`popup,width=520,height=680`)
;function tv(e){return new Promise(t=>{let n=n=>{clearInterval(i),removeEventListener(`message`,r),e.close(),t(n)
}
,r=({source:t,origin:r,data:i})=>{t===e&&r===location.origin&&typeof i?.sso==`string`&&n(new URLSearchParams(i.sso))
}
,i=setInterval(()=>e.closed&&n(null),g0)
;addEventListener(`message`,r)
})}
var nv=45e3
,rv=1e3
,iv=()=>J(`GET /v1/sign-in`,{timeoutMs:nv})
;async function av(e){let t=new Uint8Array(await crypto.subtle.digest(`SHA-256`,new TextEncoder().encode(e)))
;return btoa(String.fromCharCode(...t)).replaceAll(`+`,`-`).replaceAll(`/`,`_`).replaceAll(`=`,``)}
async function ov(e){if(!isSecureContext)return{reason:`insecure`};if(_0())return sv(e);let t=await cv(e,H())
;return`reason`in t?t:(G.set(`sso`,t.pending),location.assign(t.url),null)}
async function sv(e){let t=ev()
;if(!t)return{reason:`blocked`};let n=await cv(e,h0+H())
;if(`reason`in n)return t.close(),n;t.location.href=n.url.href;
let r=await tv(t)
;return r?uv(r,n.pending,id):{reason:`denied`}}
async function cv(e,t){let n=await iv().catch(()=>null)
;if(!n)return{reason:`silent`};let r=n.providers.find(t=>t.provider===e)
;if(!r?.authorize||!/^https?:\/\/[^/]/.test(r.authorize))return{reason:`unavailable`};let[i,a]=[H(),H()+H()]
,o={provider:e,issuer:r.issuer,state:t,nonce:i,verifier:a,page:location.href}
,s=new URL(r.authorize)
,c={response_type:`code`,client_id:r.client,redirect_uri:mc.href,scope:r.scope,state:t,nonce:i,code_challenge:await av(a),code_challenge_method:`S256`,...K.get(`signedOut`)?{max_age:`0`}:{}}
;for(let[e,t]
of Object.entries(c))s.searchParams.set(e,t);
return{url:s,pending:o}}
async function lv(){let e=new URLSearchParams(location.search)
;if(function(e){let t=window.opener
;return!t||!e.get(`state`)?.startsWith(`popup-`)?!1:(t.postMessage({sso:e.toString()},location.origin),!0)}(e))return;let t=G.get(`sso`)
;G.remove(`sso`),history.replaceState(null,``,t?.page??mc.href);
let n=await uv(e,t,rd)
;n&&G.set(`ssoFailure`,n),location.reload()
}
async function uv(e,t,n){if(!t||t.state!==e.get(`state`))return{reason:`stale`};let{provider:r,issuer:i,verifier:a,nonce:o}=t
,[s,c]=[e.get(`iss`),e.get(`code`)]
;if(s&&i&&s.replace(/\/+$/,``)!==i.replace(/\/+$/,``))return{reason:`stale`};if(!c)return{reason:`denied`,detail:[e.get(`error`),e.get(`error_description`)].filter(Boolean).join(`: `).slice(0,rv)};try{return n(await J(`POST /v1/sign-in`,{body:{provider:r,code:c,verifier:a,nonce:o,redirect:mc.href,device:hu()},timeoutMs:nv})),K.remove(`signedOut`),null}catch(e){return!(e instanceof U)||e.status===0?{reason:`silent`}:e.code===`provider_away`?{reason:`unavailable`}:{reason:e.code===`no_group`?`noGroup`:`rejected`,detail:po(e.message)}}}
var dv={continue:`Continue with {title}`,admins:`Administrator sign-in`,or:`or use a password`,finishing:`Signing you in…`,insecure:`Single sign-on requires HTTPS. Open this page at its https:// address.`,unavailable:`The identity provider is unavailable. Try again in a moment.`,stale:`This sign-in has expired or was started in another tab. Please try again.`,blocked:`The browser blocked the sign-in window. Allow pop-ups for this site and try again.`,denied:`The identity provider did not sign you in.`,noGroup:`Your account has no access to Holdfast.`,rejected:`Sign-in failed.`,silent:`The server is not responding. Try again in a moment.`,unconfirmed:`The server did not confirm the sign-out. To be sure, sign in and out again.`}
,fv={continue:`Weiter mit {title}`,admins:`Anmeldung für Administratoren`,or:`oder mit Passwort`,finishing:`Sie werden angemeldet…`,insecure:`Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.`,unavailable:`Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.`,stale:`Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.`,blocked:`Der Browser hat das Anmeldefenster blockiert. Erlauben Sie Pop-ups für diese Seite und versuchen Sie es erneut.`,denied:`Der Identitätsanbieter hat Sie nicht angemeldet.`,noGroup:`Ihr Konto hat keinen Zugriff auf Holdfast.`,rejected:`Die Anmeldung ist fehlgeschlagen.`,silent:`Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.`,unconfirmed:`Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab.`}
,pv=_i(dv,{de:async()=>({default:fv})})
,mv=e=>e&&{text:pv(e.reason),detail:e.detail}
;function hv(){let e=hl.value
;return Z(`main`,{class:`sign-in`,children:Z(`div`,{class:`methods`,children:[Z(hp,{class:`mark`}),!e&&Z(`h1`,{children:B(`signIn.title`)}),e?Z(s1,{step:e}):Z(gv,{})]})})}
function gv(){let{value:e}=L(gl())
;return j(()=>{e&&lv()
},[e]),e?Z(`p`,{role:`status`,children:pv(`finishing`)}):Z(_v,{})}
function _v(){let e=L(K.get(`methods`))
,t=L(null)
;j(()=>{t.value=mv(function(){let e=G.get(`ssoFailure`)
;return G.remove(`ssoFailure`),e}()),ls(iv).then(t=>{K.set(`methods`,t),e.value=t
},()=>e.value=null)
},[e,t]);
let n=e.value?.providers??[]
,r=fu.value
,i=r&&(r===`sign_out_unconfirmed`?pv(`unconfirmed`):t1({code:r}))
,a=Z(ey,{onForgot:async()=>{hl.value={kind:`forgot`,byEmail:!!(await iv().catch(()=>e.peek()))?.password_reset}
},isMain:n.length===0,onTrouble:e=>t.value={text:e}})
,o=e.value?.passwords===`admins`
;return Z(S,{children:[Z(`p`,{class:`trouble`,role:`alert`,children:[t.value?.text??i,t.value?.detail&&Z(`small`,{dir:`auto`,children:t.value.detail})]}),n.map(({provider:e,title:n},r)=>Z($,{primary:r===0,onClick:async()=>t.value=mv(await ov(e)),children:pv(`continue`,{title:n})},e)),n.length>0&&!o&&Z(`p`,{class:`or soft`,children:pv(`or`)}),o?Z(`details`,{children:[Z(`summary`,{class:`soft`,children:pv(`admins`)}),a]}):a]})}
function ey({isMain:e,onForgot:t,onTrouble:n}){let r=L(!1)
,i=async e=>{let t=new FormData(e)
,i=e=>String(t.get(e)??``)
;r.value=!0;
try{await gu(i(`agent`).trim(),i(`password`))
}catch(e){n(!(e instanceof U)||e.status===0?B(`signIn.silent`):t1(e.details)),r.value=!1
}}
;return Z(`form`,{id:`sign-in`,onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[Z(hg,{label:B(`signIn.name`),id:`agent`,name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0,autofocus:e}),Z(hg,{label:B(`signIn.password`),id:`password`,name:`password`,type:`password`,autocomplete:`current-password`,required:!0}),Z($,{type:`submit`,primary:e,disabled:r.value,children:B(`signIn.go`)}),Z($,{bare:!0,onClick:t,children:B(`signIn.forgot`)})]})}
var ty=4
,ny=24e4
,ry=class{constructor(e,t,n=``){this.uploads=F([]),this.limits=F(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e,t=`all`,n){let r=this.limits.value?.largest??1/0
,i=[...e].map(e=>({id:H(),file:e,audience:t,guard:n,sent:0,...e.size>r?{error:{code:`file_too_large`,status:413,limit:r}}:{}}))
;this.uploads.value=[...this.uploads.value,...i],this.run()
}
addFromResponse(e,t,n){this.uploads.value=[...this.uploads.value,{id:H(),file:new File([],t),audience:`all`,response:e,guard:n,sent:0}],this.run()
}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:H(),sent:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),mc).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+ny}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sent:e}))
,o=e=>{if(i++>=ty&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
,iy=(e,t)=>({call:gc.request,token:t,upload:({file:n,audience:r,response:i,guard:a},o,s)=>{let c=`POST /v1/sessions/{session}/${i?`response-files`:`files`}`
,l={...i?{response:i}:{audience:r,name:o},...a&&{unless_answered:!0,...a}}
;return gc.upload(c,()=>({token:t(),path:{session:e},query:l,file:n}),s)}})
,ay=class extends fc{constructor(e){super({...e,onChange:()=>this.publish()}),this.events=F([]),this.parties=F(new Map),this.outbox=F([]),this.typists=F(new Map),this.answers=F(new Map),this.originals=F(new Map),this.read=F(0),this.files=e.token?new ry(this.session,iy(this.session,e.token),e.through):null,this.outbox.value=[...this.thread.outbox]
}
receive(e){return e.typing?(this.setTyping(e.typing),!0):lc(this.thread,e)}
send(e,t={}){return this.thread.post({op:`send`,text:e,...t})}
markRead(){let e=this.eventList.findLast(e=>_o(e)&&e.by!==void 0&&!this.isMine(e.by))
;e&&this.sendReceipt(e.seq)
}
withdraw(e){return this.thread.remove(e),e.frame.text??``}
resend(e){let{id:t,after:n,...r}=e.frame
;this.thread.remove(e),this.thread.post(r)
}
publish(){dn(()=>{this.parties.value=this.partyMap,this.typists.value=this.typingMap,this.read.value=this.readUpTo,this.answers.value=this.answerMap,this.events.value.length===this.eventList.length&&this.eventList.length||(this.events.value=[...this.eventList]),this.outbox.value=this.thread.outbox.map(e=>({...e}))
})
}
}
,oy=9e5
;function sy(e,{field:t,ranges:n}){let r=(e,r={})=>Object.fromEntries(Object.entries(r).map(([r,i])=>[r,`${e}.${r}`===t?es(i,n):i]))
;if(t?.startsWith(`envelope.`)&&`envelope`in e&&e.envelope){let r=t.slice(9)
,i=e.envelope[r]
,a=es([i].flat().join(`, `),n)
;return{...e,envelope:{...e.envelope,[r]:Array.isArray(i)?a.split(`, `):a}}}if(t===`cc`&&`cc`in e)return{...e,cc:es(e.cc?.join(`, `)??``,n).split(`, `)};if(e.type===`message`&&t!==`text`){let{template:t,attributes:n,...r}=e
;return r}return e.type===`action`&&e.step===`proposed`?{...e,bound:r(`bound`,e.bound)}:e.type===`joined`?{...e,party:{...e.party,nick:es(e.party.nick,n)}}:e.type===`data`?{...e,set:r(`data`,e.set)}:e.type===`created`?{...e,contact:r(`contact`,e.contact),data:r(`data`,e.data)}:e}
var cy=e=>`envelope`in e&&e.envelope?.html?{...e,envelope:{...e.envelope,html:!1,html_omitted:`redacted`}}:e
,ly=class extends ay{constructor(...e){super(...e),this.originalTimers=new Map,this.composing=F({})
}
receive(e){return e.typing?.agent&&!e.typing.party?(this.composing.value={...this.composing.value,[e.typing.agent]:e.typing.on?_c.now():0},!0):e.original?(this.showOriginal(e.original),e.typing&&this.setTyping(e.typing),!0):super.receive(e)}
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
redact(e){/^(cc$|envelope\.)/.test(e.field??``)||super.redact(e),this.eventList=this.eventList.map(t=>t.seq===e.of?sy(t,e):t),e.of>0&&(this.eventList=this.eventList.map(cy));
for(let t
 of e.field===`nick`?this.eventList:[])t.type===`joined`&&this.addParty(t.party),t.type===`notice`&&this.applyNotice(t);
this.hideOriginal(e.of)
}
showOriginal(e){let{seq:t,until:n}=e
,r=Math.min(Date.parse(n)-Date.now(),oy)
;r>0&&(clearTimeout(this.originalTimers.get(t)),this.originals.value=new Map(this.originals.value).set(t,e),this.originalTimers.set(t,setTimeout(()=>this.hideOriginal(t),r)))
}
hideOriginal(e){let t=new Map(this.originals.value)
;t.delete(e)&&(this.originals.value=t)
}
}
,uy=`erased`
,dy=6e4
,fy=5e3
,py=/\.session\.([^.]+)\.(?:draft|out)\./
,my=[K,new W(`sessionStorage`,K.prefix)]
,hy=new Set
,gy=0
;function _y(e){return hy.add(e),()=>void hy.delete(e)}
function e2(e){let t=t=>t.includes(`.session.${e}.`)
;for(let t
 of hy)t(e);
il(t);
for(let e
 of my)for(let n
 of e.keys(``).filter(t))e.remove(n);
pl()
}
function t2(e){e2(e),K.set(uy,e),K.remove(uy)
}
globalThis.addEventListener?.(`storage`,({key:e,newValue:t})=>{e===K.prefix+uy&&t&&e2(JSON.parse(t))
});
var n2=e=>e.type===`closed`&&e.why===`asked`&&e.by===void 0
,r2=e=>e instanceof U&&e.code===`session_erased`
;async function i2(e){await J(`GET /v1/sessions/{session}`,{path:{session:e}}).catch(t=>r2(t)&&t2(e))
}
function a2(){let e=e=>/(^|\.)desk\./.test(e)&&!e.includes(`desk.${q.peek()?.agent}.session.`)
,t=my.flatMap(t=>t.keys(``).filter(n=>!e(n)&&t.get(n)))
;return new Set(t.flatMap(e=>py.exec(e)?.[1]??[]))}
async function o2(){gy=Date.now();
for(let e
 of a2())q.peek()&&await i2(e)
}
globalThis.addEventListener?.(`focus`,()=>Date.now()-gy>=dy&&o2());
var s2={before:18e5,retry:6e4}
,c2=1e3
,l2=2**31-1
,u2=class{constructor(e,t){this.state=F(`connecting`),this.models=F(new Map),this.tokenChangesAtAttempt=0,this.resumedByServer=new Set,this.unopened=new Set,this.options=t,this.who=e,this.tokenChangesAtConnect=Y.done,this.socket=this.createSocket()
}
createSocket(){return new tc({network:gc,path:()=>`v1/agents/me/ws?watches=${this.models.value.size-this.resumedByServer.size}`,token:()=>(this.tokenChangesAtAttempt=Y.done,q.value?.token??this.who.token),onFrame:e=>this.receive(e),onConnect:()=>this.onConnect(),onDisconnect:()=>{for(let e
 of this.models.value.values())e.thread.disconnected();
this.state.value=`reconnecting`
},onEnd:()=>this.end(`token_expired`),onLost:e=>this.isStillSignedIn(e),busy:()=>[...this.models.value.values()].some(e=>e.thread.busy),pingAfterMs:c2})}
start(){this.socket.start(),this.scheduleRenewal(),o2()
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
;if(i)return i;let a=new ly({session:e,store:this.options.store,isMe:e=>e.agent===q.value?.agent,token:()=>q.peek()?.token??``,transmit:t=>void this.socket.send({...t,session:e}),reconnect:()=>this.socket.reconnect(),probe:()=>this.socket.probe(),...r})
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
receive(e){e.token&&q.value?.agent===this.who.agent&&(id({...q.value,...e.token}),this.scheduleRenewal());
let t=e.session??e.ack?.session??e.refused?.session
,n=t?this.models.value.get(t):void 0
;if(t&&e.refused?.code===`session_erased`)t2(t);
else if(n?.receive(e))return;t&&e.event&&this.unopened.add(t),this.options.onFrame(e)
}
async isStillSignedIn(e){if(this.state.value=`reconnecting`,e%3!=0)return!0;try{await J(`GET /v1/agents/me`,{})
}catch(e){return!(e instanceof U)||e.status!==401||(this.end(e.code),!1)}return!0}
end(e){Y.pending?Y.pending.then(()=>this.state.peek()!==`ended`&&this.end(e)):Y.done===this.tokenChangesAtConnect?(this.stop(),ad(e)):(this.tokenChangesAtConnect=Y.done,this.socket.stop(),this.socket=this.createSocket(),this.start())
}
scheduleRenewal(){clearTimeout(this.renewTimer);
let e=Date.parse(q.value?.expires_at??``)
;if(Number.isNaN(e))return;let t=e-Date.now()
,n=Math.min(l2,Math.max(0,t-Math.min(s2.before,t/2)))
;this.renewTimer=setTimeout(()=>void this.renew(),n)
}
async renew(){let{value:e}=q
;if(e){try{let t=await J(`POST /v1/agents/me/token`,{body:{}})
;q.peek()===e&&id({...e,...t})
}catch(e){if(!(e instanceof U)||!e.retryable)return;await ho(s2.retry)
}this.scheduleRenewal()
}}
}
,d2=8
;function f2(e={}){let{isOpen:t=!1,side:n=`below`,gap:r=4,hasAnchorWidth:i}=e
,a=ft(null)
,o=ft(null)
,s=ft(!1)
,c=()=>{let e=a.current?.getBoundingClientRect()
;if(!e||!o.current)return;let{style:t}=o.current
;i&&(t.width=`${e.width}px`);
let{offsetWidth:s,offsetHeight:c}=o.current
,l=getComputedStyle(o.current).direction===`rtl`?e.right-s:e.left
,u=e.top-r-c
,d=e.bottom+r
,f=n===`below`?d+c<=innerHeight-d2:u<=d2
;t.left=`${Math.max(d2,Math.min(l,innerWidth-s-d2))}px`,t.top=`${f?d:Math.max(d2,u)}px`
}
;return dt(()=>{(t||s.current)&&o.current?.togglePopover(t),s.current=t,t&&c()
}),{anchor:a,box:o,place:c}}
function p2({label:e,icon:t,worded:n,form:r,id:i,class:a,lazy:o,text:s,onToggle:c,children:l}){let u=L(!1)
,d=gt()
,f=i??`menu-${d}`
,p=f2()
;return Z(S,{children:[Z(`span`,{ref:p.anchor,class:`opener`,children:Z($,{small:!0,bare:!!n,popovertarget:f,...n?{}:{iconLabel:e},title:e,class:a,children:[Z(t,{...n?{}:{size:`small`}}),n&&Z(`span`,{class:`word`,children:s??e})]})}),Z(`div`,{ref:p.box,id:f,popover:`auto`,role:`group`,"aria-label":e,class:`menu`,onBeforeToggle:({newState:e})=>u.value=e===`open`,onToggle:e=>{let t=e.currentTarget
;c?.(t.matches(`:popover-open`)),t.matches(`:popover-open`)&&(p.place(),m2(t))
},onClick:e=>{!r&&e.target.closest(`button`)&&e.currentTarget.hidePopover()
},onKeyDown:e=>{if(r||![`ArrowDown`,`ArrowUp`].includes(e.key))return;let t=[...e.currentTarget.querySelectorAll(`button`)]
;t[(t.indexOf(document.activeElement)+(e.key===`ArrowDown`?1:-1)+t.length)%t.length]?.focus(),e.preventDefault()
},children:(!o||u.value)&&l})]})}
function m2(e){e.contains(document.activeElement)||e.querySelector(`[autofocus], input, select, button`)?.focus()
}
var h2=e=>{let t=document.getElementById(e)
;t?.togglePopover()&&m2(t)
}
,g2=`system.deferred`
,_2=[`closed`,`unstaffed`,`full`,`slow`]
,e4=e=>_2.find(t=>t===e[g2])
,t4=e=>e4(e)!==void 0
;function n4(e){let t=e4(e)
;return t?B(`deferred.${t}`):null}
var r4=e=>e&&e!==`Customer`?e:``
,i4=(e,t)=>r4(e)||B(`customer.visitor`,{code:t.slice(-4).toUpperCase()})
,a4={ı:`i`,ß:`ss`,ø:`o`,ł:`l`,đ:`d`,æ:`ae`,œ:`oe`,ς:`σ`}
,o4=e=>e.normalize(`NFKD`).replace(/\p{M}/gu,``).toLowerCase().replace(/[ıßøłđæœς]/g,e=>a4[e]??e).trim()
,s4=new Map([[`ArrowDown`,1],[`ArrowUp`,-1]])
,c4=({key:e})=>s4.has(e)
,l4=e=>e.key===`Enter`&&!e.isComposing
;function u4(e){let t=L(0)
,n=L(0)
,{id:r,count:i,at:a=t,picks:o=l4,onPick:s,onDismiss:c,followsPointer:l}=e
,u=e=>Math.max(0,Math.min(e,i-1))
,d=e=>`${r}-${e}`
,f=u(a.value)
;return j(()=>void document.getElementById(d(f))?.scrollIntoView({block:`nearest`}),[f,n.value]),{active:f,activeId:i>0?d(f):void 0,moveTo(e){a.value=e,n.value+=1
},onKey(e){let t=u(a.peek())
,n=s4.get(e.key)
;if(n)a.value=(t+n+i)%Math.max(1,i);
else if(o(e))s(t,e);
else if(e.key===`Escape`&&c)c();
else return!1;return e.preventDefault(),!0},option:e=>({id:d(e),role:`option`,tabIndex:-1,"aria-selected":e===f,onPointerMove:l?()=>a.value=e:void 0,onPointerDown:e=>e.preventDefault(),onClick:()=>{a.value=e,s(e)
}})}}
var d4=50
;function f4(e,t){let n=o4(t).split(/\s+/)
,r=e.filter(({label:e,hint:t=``,value:r})=>{let i=o4(`${e} ${t} ${r}`)
;return n.every(e=>i.includes(e))})
,[i=``]=n
,a=o4(t)
,o=({label:e})=>o4(e)===a?0:1
,s=({label:e})=>+!o4(e).startsWith(i)
;return r.sort((e,t)=>o(e)-o(t)||(e.group===t.group?s(e)-s(t):0))}
var p4=(e,t)=>e.find(({value:e})=>e===t)??e.find(({value:e,label:n})=>[e,n].some(e=>o4(e)===o4(t)))
;function m4({name:e,label:t,choices:n,text:r,onText:i,hint:a,trouble:o,onChoose:s,empty:c}){let l=gt()
,u=L(!1)
,{anchor:d,box:f}=f2({isOpen:u.value,hasAnchorWidth:!0})
,p=L(!1)
,m=!p.value&&p4(n,r)!==void 0
,h=f4(n,m?``:r)
,g=h.slice(0,d4)
,_=e=>{let t=d.current?.value??r
;return t===r?g[e]:f4(n,t)[0]}
,v=e=>{e&&i(e.label),e&&s?.(e),p.value=!1,u.value=!1
}
;dt(()=>{d.current&&d.current.value!==r&&(d.current.value=r)
},[r]);
let y=u4({id:`${l}-list`,count:g.length,picks:({key:e})=>e===`Enter`&&_(0)!==void 0,onPick:(e,t)=>v(t?_(e):g[e]),onDismiss:()=>u.value=!1})
,b=e=>{u.value=e&&n.length>0,y.moveTo(Math.max(0,m?g.findIndex(({label:e})=>e===r):0))
}
;return Z(`div`,{class:`labelled choose`,children:[Z(`label`,{class:`label`,for:l,children:t}),Z(`input`,{ref:d,id:l,name:e,class:`field`,role:`combobox`,autocomplete:`off`,dir:`auto`,placeholder:a,"aria-expanded":u.value,"aria-controls":`${l}-list`,"aria-autocomplete":`list`,"aria-activedescendant":u.value?y.activeId:void 0,"aria-invalid":o?!0:void 0,"aria-describedby":o?`${l}-trouble`:void 0,onInput:({currentTarget:e})=>{p.value=!0,i(e.value),b(!0),y.moveTo(0)
},onClick:()=>{p.value=!1,b(!0)
},onBlur:()=>b(!1),onKeyDown:e=>{(u.value?!y.onKey(e):!c4(e))||(c4(e)&&!u.value&&b(!0),e.preventDefault(),e.stopPropagation())
}}),Z(`div`,{id:`${l}-list`,ref:f,popover:`manual`,role:`listbox`,"aria-label":t,class:`menu choices`,children:[g.map((e,t)=>Z(`div`,{...y.option(t),"data-value":e.value,children:[Z(`span`,{class:`cut`,dir:`auto`,children:e.label}),Z(`span`,{class:`soft small-text cut`,children:e.status||(e.hint??e.group)})]},e.value+e.group)),(g.length===0||h.length>d4)&&Z(`div`,{tabIndex:-1,class:`soft`,role:`option`,"aria-selected":`false`,"aria-disabled":`true`,children:g.length>0?B(`choose.more`):c??B(`choose.none`)})]}),o&&Z(`p`,{class:`trouble`,id:`${l}-trouble`,role:`alert`,children:o})]})}
function h4(){let e=[...new URLSearchParams(location.search)].filter(([,e])=>e!==``)
;return Object.fromEntries(e)}
var g4=F(h4())
;addEventListener(`popstate`,()=>g4.value=h4());
function _4(e,{step:t=!1}={}){let n=Object.entries({...g4.peek(),...e}).filter(([,e])=>e!==``)
,r=new URLSearchParams(n).toString()
,i=`${location.pathname}${r&&`?${r}`}`
;t?history.pushState(null,``,i):history.replaceState(null,``,i),g4.value=Object.fromEntries(n)
}
function e3(e,t=()=>_4(e,{step:!0})){let n=Object.entries({...g4.value,...e}).filter(([,e])=>e!==``)
;return{href:`?${new URLSearchParams(n)}`,onClick:e=>{e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),t())
}}}
var t3=100
,n3=3e3
,r3=I(()=>{let e=new Map
;for(let{nick:t}
of X.value?.agents??[])e.set(t,(e.get(t)??0)+1);
return e})
,i3=({agent:e,nick:t})=>(r3.value.get(t)??0)>1?`${t} (${e})`:t||e
,a3=({away_until:e})=>e&&Date.parse(e)>_c.now()?B(`colleague.away`,{day:co(e)}):``
;function o3(e){let t=cf(e)
;return[ff(e),t&&a3(t)].filter(Boolean).join(` · `)}
function s3(){let e=new AbortController
,t=e=>{e instanceof KeyboardEvent&&(e.key!==`Enter`||e.isComposing)||(e.preventDefault(),e.stopPropagation())
}
;for(let n
 of[`keydown`,`submit`])addEventListener(n,t,{capture:!0,signal:e.signal});
return()=>e.abort()}
function c3(e,t=``,n=!1){let r=pt(()=>F(new Map),[ii(()=>X.value?.revision).value,t,n])
,i=hd.value?[...new Set(e(e=>r.value.get(e)===!0))]:[]
;j(()=>{if(i.length===0)return;let e=async e=>{if(!n&&typeof r.peek().get(e)==`boolean`)return;let i=await of({q:e,unit:t,availability:n}).catch(()=>null)
;r.value=new Map(r.peek()).set(e,i)
}
,a=setTimeout(()=>i.map(e),t3)
,o=setInterval(()=>i.map(e),n3)
;return()=>{clearTimeout(a),clearInterval(o)
}},[JSON.stringify(i),r]);
let a=i.some(e=>e!==``&&!r.value.has(e))
;dt(()=>a?s3():void 0,[a]);
let o=i.some(e=>r.value.get(e)===null)
;return B(a?`choose.searching`:o?`choose.failed`:`choose.none`)}
function l3(e,t=!0,n=``){return j(()=>{if(!t)return;lf();
let e=setInterval(()=>hd.peek()||lf(),n3)
;return()=>clearInterval(e)},[t]),c3(()=>t?[e.trim()]:[],n,t)}
function u3({label:e,choices:t,chosen:n,onChange:r,unit:i}){let a=L(null)
,o=c3(()=>a.value===null?[]:[a.value.trim()],i)
;return Z(`div`,{class:`colleague-field`,onFocusOut:()=>a.value=null,onKeyDownCapture:e=>e.key===`Enter`&&e.preventDefault(),children:Z(m4,{name:`colleague`,label:e,hint:B(`choose.colleague`),choices:t,empty:o,text:a.value??n,onText:e=>{a.value=e,e||r(``)
},onChoose:({value:e})=>{a.value=null,r(e)
}})})}
var d3=[30,60,120,300,600,1800]
,f3=new W(`localStorage`,`holdfast.watch.`)
,p3=F(f3.get(`limit`)??120)
,m3=I(()=>{let e=Number(g4.value.limit)
;return e>0?e:p3.value})
;function h3(e){p3.value=e,f3.set(`limit`,e)
}
function g3(e){if(!e)return{seconds:0,part:0,heat:``};let t=Math.max(0,Math.floor((p1.value-Date.parse(e))/1e3))
;return{seconds:t,part:Math.min(1,t/m3.value),heat:function(e,t){return e>=t?`hot`:e>=t*2/3?`warm`:``}(t,m3.value)}}
function _3(e,t){if(e===null||t===null)return``;let n=Math.round(t*1e3)-Math.round(e*1e3)
;return n>100?`hot`:n>0?`warm`:``}
function e6(e){return new Set(e).size===1?e[0]??null:null}
var t6=new W(`sessionStorage`,`holdfast.unanswered.`)
;function n6(e,t){t6.clear(``),t6.set(`session.${e}.draft.question`,t.replace(/\s+/g,` `))
}
function r6(){let[e=``]=t6.keys(``)
,t=t6.get(e)??``
;return t6.clear(``),t}
function i6(e,t){let n=URL.createObjectURL(new Blob([e],{type:`application/octet-stream`}))
;Object.assign(document.createElement(`a`),{href:n,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}
function a6(e,t){let n=new Intl.NumberFormat(R.peek()).format(.5).includes(`,`)?`;`:`,`
,r=e=>{let t=e.replace(/^[=+@-]/,`'$&`)
;return/[",;\r\n]/.test(t)?`"${t.replaceAll(`"`,`""`)}"`:t}
;i6(`﻿${t.map(e=>`${e.map(r).join(n)}\r
`).join(``)}`,e)
}
var o6=e=>a6(`passwords.csv`,[[`name`,`password`],...e.map(({name:e,password:t})=>[e,t])])
;function s6(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}
var c6=e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`
;function l6(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var u6=e=>l6(e)>.179?`#000`:`#fff`
,d6=`_preview`
;export{a0 as $,hu as $n,dn as $r,em as $t,i4 as A,op as An,B as Ar,mg as At,i2 as B,lf as Bn,ha as Br,th as Bt,g4 as C,ig as Cn,es as Cr,r_ as Ct,p4 as D,ap as Dn,V as Dr,dh as Dt,f4 as E,Z as En,ho as Er,hg as Et,p2 as F,cf as Fn,ao as Fr,gm as Ft,_y as G,df as Gn,_i as Gr,ug as Gt,t2 as H,uf as Hn,ua as Hr,rm as Ht,h2 as I,_f as In,io as Ir,nh as It,hv as J,ip as Jn,na as Jr,ng as Jt,ly as K,sp as Kn,gi as Kr,eh as Kt,f2 as L,dp as Ln,eo as Lr,sh as Lt,g2 as M,ep as Mn,ro as Mr,_h as Mt,n4 as N,np as Nn,so as Nr,ph as Nt,u4 as O,ff as On,po as Or,dm as Ot,t4 as P,X as Pn,lo as Pr,lm as Pt,s0 as Q,ed as Qn,pn as Qr,og as Qt,u2 as R,hf as Rn,co as Rr,rh as Rt,_4 as S,hm as Sn,ls as Sr,o_ as St,m4 as T,mp as Tn,H as Tr,$ as Tt,r2 as U,pf as Un,da as Ur,hh as Ut,o2 as V,up as Vn,pa as Vr,gp as Vt,n2 as W,mf as Wn,z as Wr,cg as Wt,p0 as X,cp as Xn,L as Xr,mh as Xt,m0 as Y,lp as Yn,ii as Yr,_p as Yt,c0 as Z,J as Zn,di as Zr,fm as Zt,a3 as _,sg as _n,_c as _r,g_ as _t,a6 as a,ht as ai,dg as an,mu as ar,p1 as at,l3 as b,uh as bn,W as br,u_ as bt,n6 as c,gt as ci,fh as cn,ad as cr,t0 as ct,_3 as d,S as di,im as dn,ll as dr,n1 as dt,I as ei,ch as en,_u as er,f0 as et,d3 as f,O as fi,lh as fn,dl as fr,a1 as ft,u3 as g,rg as gn,rl as gr,__ as gt,g3 as h,om as hn,pl as hr,h_ as ht,c6 as i,mt as ii,ih as in,td as ir,g1 as it,r4 as j,gf as jn,to as jr,tg as jt,o4 as k,gd as kn,fo as kr,ag as kt,r6 as l,lt as li,fg as ln,K as lr,o1 as lt,h3 as m,b as mi,nm as mn,fl as mr,t1 as mt,s6 as n,F as ni,pg as nn,uu as nr,r0 as nt,o6 as o,ft as oi,am as on,gu as or,_1 as ot,m3 as p,me as pi,oh as pn,ul as pr,i1 as pt,ay as q,rp as qn,R as qr,_m as qt,u6 as r,pt as ri,mm as rn,q as rr,m1 as rt,i6 as s,dt as si,cm as sn,ld as sr,n0 as st,d6 as t,dr as ti,um as tn,du as tr,h1 as tt,e6 as u,j as ui,ah as un,ru as ur,r1 as ut,i3 as v,pm as vn,el as vr,l_ as vt,e3 as w,sm as wn,mo as wr,gg as wt,c3 as x,eg as xn,U as xr,s_ as xt,o3 as y,lg as yn,mc as yr,c_ as yt,fy as z,hd as zn,no as zr,gh as zt};