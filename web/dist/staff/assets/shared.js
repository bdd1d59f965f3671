const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./account-forms.js`,`./defineProperty.js`,`./forms.css`]))=>i.map(i=>d[i])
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
;r.length;)if(e.__k&&e.__k(),r.length>p&&r.sort(o),t=r.shift(),p=r.length,t&&8&t.__g&&(l=t.__P)&&(c=(n=t.__v).__e,u=[],d=[],(s=v({constructor:f},n)).__v=n.__v+1,e.vnode&&e.vnode(s),se(l,s,n,t.__n,l.namespaceURI,32&n.__u?[c]:null,u,c||ee(n),32&n.__u,d),s.__v=n.__v,s.__.__k[s.__i]=s,D(u,s,d),n.__=n.__e=null,s.__e!=c))for(;(s=s.__)&&s.__c&&!s.props.__P;)s.__e=null,s.__k.some(function(e){return e&&(s.__e=e.__e)})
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
;for(g(t)||(t=[t]),c=ne(n,t,x,c,y=t.length),d=0;d<y;d++)(h=n.__k[d])!=null&&(f=~h.__i&&x[h.__i]||p,h.__i=d,b=se(e,h,f,i,a,o,s,c,l,u),_=h.__e,(f.ref!=h.ref||8&f.__u)&&(f.ref&&O(f.ref,null,h,f),h.ref&&u.push(h.ref,h.__c||_,h)),v||=_,!(4&h.__u)||h.__v&&c&&c==f.__e&&typeof h.type==`function`?typeof h.type==`function`&&b!==void 0?c=b:_&&(c=_.nextSibling):c=E(h,c,e,!f.__v),f.__&&(f.__=f.__e=null),h.__u&=-21);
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
;for(a=0;a<i;a++)(o=t[a])!=null&&typeof o!=`boolean`&&typeof o!=`function`?(typeof o!=`object`||o.constructor===String?o=b[a]=x(null,o):g(o)?o=b[a]=x(S,{children:o}):o.constructor===f&&o.__b?o=b[a]=x(o.type,o.props,o.key,o.ref,o.__v):b[a]=o,c=a+v,o.__=e,o.__b=e.__b+1,s=null,~(l=o.__i=re(o,n,c,_))&&(_--,(s=n[l])&&(s.__u|=2)),s&&s.__v?(o.__u|=16,l==c-1?v--:l==c+1?v++:l!=c&&(l>c?v--:v++,y=1)):(~l||(i>h?v--:i<h&&v++),typeof o.type!=`function`&&(o.__u|=4))):b[a]=null;
if(y){for(u=[],d=[],a=0;a<i;a++)if((o=b[a])&&16&o.__u){for(v=0,p=u.length;v<p;)u[m=v+p>>1]<o.__i?v=m+1:p=m;
u[v]=o.__i,d[a]=v+1
}for(v=u.length;a--;)d[a]&&(d[a]==v?v--:b[a].__u|=4)
}if(_)for(a=0;a<h;a++)!(s=n[a])||2&s.__u||(s.__e==r&&(r=ee(s)),de(s,s));
return r}
function E(e,t,n,r){var i
,a
,o
,s
,c
;if(typeof e.type==`function`){if(e.props.__P)return t;if(i=e.__k)for(a=0;a<i.length;a++)(o=i[a])&&(o.__=e,t=E(o,t,n,!1));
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
function se(t,n,r,i,a,o,s,c,l,u){var d
,p
,h
,g
,_
,b
,x
,w
,T
,ne
,E
,re
,ie
,ae
,oe
,se
,D
,O
,k=n.type
;if(n.constructor!==f)return null;128&r.__u&&(l=32&r.__u,d=r.__c.__z)&&(n.__u|=l,p=o=[],d.nodeType==8?c=ce(d,o):o.push(d),c=o[0]||c),(d=e.__b)&&d(n);
e:if(typeof k==`function`){h=s.length;
try{if(w=n.props,T=(d=k.prototype)&&d.render,ne=(d=k.contextType)&&i[d.__c],E=d?ne?ne.props.value:d.__:i,(g=r.__c)?(n.__c=g,2&g.__g&&(g.__g|=1)):(T?n.__c=g=new k(w,E):(n.__c=g=new C(w,E),g.constructor=k,g.render=fe),ne&&ne.sub(g),g.state||(g.state={}),g.__n=i,g.__g|=8,g.__h=[],g.__k=[]),T&&(g.__s||(g.__s=g.state),k.getDerivedStateFromProps&&(g.__s==g.state&&(g.__s=v({},g.__s)),v(g.__s,k.getDerivedStateFromProps(w,g.__s)))),_=g.props,b=g.state,g.__v=n,r.__c){if(w!==_&&T&&!k.getDerivedStateFromProps&&g.componentWillReceiveProps&&g.componentWillReceiveProps(w,E),n.__v==r.__v&&!(8&g.__g)||!(4&g.__g)&&g.shouldComponentUpdate&&!1===g.shouldComponentUpdate(w,g.__s,E)){n.__v!=r.__v&&(g.props=w,g.state=g.__s,g.__g&=-9),n.__e=r.__e,n.__k=r.__k,n.__k.some(function(e){e&&(e.__=n)
}),m.push.apply(g.__h,g.__k),g.__k=[],g.__h.length&&s.push(g),c=ee(r);
break e}g.componentWillUpdate&&g.componentWillUpdate(w,g.__s,E),T&&g.componentDidUpdate&&g.__h.push(function(){g.componentDidUpdate(_,b,x)
})
}else T&&!k.getDerivedStateFromProps&&g.componentWillMount&&g.componentWillMount(),T&&g.componentDidMount&&g.__h.push(g.componentDidMount);
g.context=E,g.props=w,g.__P=t,g.__g&=-5,re=e.__r,ie=T?1:25;
do g.__g&=-9,re&&re(n),d=g.render(g.props,g.state=g.__s,g.context);
while(8&g.__g&&--ie);T&&(m.push.apply(g.__h,g.__k),g.__k=[]),g.state=g.__s,g.getChildContext&&(i=v({},i,g.getChildContext())),T&&r.__c&&g.getSnapshotBeforeUpdate&&(x=g.getSnapshotBeforeUpdate(_,b)),ae=d&&d.type===S&&d.key==null?d.props.children:d,w.__P&&(d=c,a=(t=w.__P).namespaceURI,l=o=null,r.props&&r.props.__P!=t&&(r.__k.some(function(e){e&&de(e,e)
}),r.__k=null),c=r.__k&&ee(r,0)),c=te(t,ae,n,r,i,a,o,s,c,l,u),w.__P&&(n.__e=null,c=d),n.__u&=-161,p&&p.some(y),g.__h.length&&s.push(g),1&g.__g&&(g.__g&=-4)
}catch(t){if(s.length=h,n.__v=null,l||o){if(t&&t.then){if(n.__u|=128|l,o){for(~(D=o.indexOf(c||void 0))||(D=o.length);(O=o[D-1])&&O.nodeType==8;)D--;
for(;D<o.length;D++)if(O=o[D]){if(o[D]=null,oe){if(O==se)break}else{if(O.nodeType!=8)break;O.data.startsWith(`$s`)&&(se=ce(oe=O))
}}}if(!oe){for(;c&&c.nodeType==8&&c.nextSibling;)c=c.nextSibling;
oe=c
}(d=ce(oe=n.__c.__z||(n.__c.__z=oe)))?(n.__e=oe,c=d):n.__e=c,c&&=c.nextSibling
}else o&&o.some(y)
}else n.__e=r.__e;
n.__k||=r.__k||[],n.__k.some(function(e){e&&(e.__=n)
}),t&&t.then||le(n),(d=r.__c)&&d.__v!=n&&((n.__c=d).__v=n),e.__e(t,n,r)
}}else c=n.__e=ue(r.__e,n,r,i,a,o,s,l,u,t);
return(d=e.diffed)&&d(n),c}
function ce(e,t){if(e&&e.nodeType==8&&e.data.startsWith(`$s`))for(var n=1
;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith(`$s`))n++;
else if(e.data.startsWith(`/$s`)&&!--n)return e}t&&t.push(e)
}}
function le(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(le))
}
function D(t,n,r){for(var i=0
;i<r.length;)O(r[i++],r[i++],r[i++]);
e.__c&&e.__c(n,t),t.some(function(n){try{t=n.__h,n.__h=[],t.some(function(e){e.call(n)
})
}catch(t){e.__e(t,n.__v)
}})
}
function ue(t,n,r,i,a,o,s,c,l,u){var d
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
for(d in C)v=C[d],d==`dangerouslySetInnerHTML`?m=v:d==`children`||d in w||d==`value`&&`defaultValue`in w||d==`checked`&&`defaultChecked`in w||ae(t,d,null,v,a);
for(d in w)v=w[d],d==`children`?g=v:d==`dangerouslySetInnerHTML`?f=v:d==`value`?b=v:d==`checked`?x=v:c&&typeof v!=`function`||C[d]===v||ae(t,d,v,C[d],a);
f?(c||m&&(f.__html==m.__html||f.__html==t.innerHTML)||(t.innerHTML=f.__html),n.__k=[]):(m&&(t.textContent=``),(T==`foreignObject`||a==`http://www.w3.org/1998/Math/MathML`&&h.test(T))&&(a=`http://www.w3.org/1999/xhtml`),te(u,g,n,r,i,a,o,s,o?o[0]:r.__k&&ee(r,0),c,l),o&&o.some(y)),c&&T!=`textarea`||(d=`value`,T==`progress`&&b==null?t.removeAttribute(d):b==null||b===t[d]&&(T!=`progress`||b)||ae(t,d,b,C[d],a),d=`checked`,x!=null&&x!=t[d]&&ae(t,d,x,C[d],a))
}else C===w||c&&t.data==w||(t.data=w);
return t}
function O(t,n,r,i){try{typeof t==`function`?n?n.__x=t(n)||1:(i&&=i.__c||i.__e)&&(n=i.__x)&&(i.__x=null,typeof n==`function`?n():t(null)):t.current=n
}catch(t){e.__e(t,r)
}}
function de(t,n,r){var i
,a
,o
,s
;if(e.unmount&&e.unmount(t),!(i=t.ref)||i.current&&i.current!=t.__e||O(i,null,n,t),i=t.__c){if(i.componentWillUnmount)try{i.componentWillUnmount()
}catch(t){e.__e(t,n)
}i.__P=i.__n=null
}if(i=t.__k)for(s=0;s<i.length;s++)i[s]&&de(i[s],n,typeof t.type!=`function`||r&&!t.props.__P);
r||((i=t.__c)&&(i=i.__z)&&(a=ce(i,o=[]))&&(i==t.__e&&o.some(y),y(a),y(i)),y(t.__e)),t.__e=t.__c=t.__=null
}
function fe(e,t,n){return this.constructor(e,n)}
function k(t,n){var r
,i
,a
,o
;e.__&&e.__(t,n),n.nodeType==9&&(n=n.documentElement),i=(r=t&&32&t.__u)?null:n.__k,n.__k=x(S,{children:[t]}),a=[],o=[],se(n,n.__k,i||p,p,n.namespaceURI,i?null:n.firstChild?_.call(n.childNodes):null,a,i?i.__e:n.firstChild,r,o),D(a,n.__k,o),n.__k.props.children=null
}
function pe(e){function t(e){var n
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
var me={"talk.messages":`Messages`,"talk.pending":`Unsent messages`,"talk.you":`You`,"talk.someone":`Someone`,"talk.earlier":`Show earlier messages`,"talk.new":`New`,"talk.typing":`{name} is typing`,"talk.sent":`Sent`,"talk.read":`Read`,"talk.sending":`Sending…`,"talk.takeBack":`Edit`,"talk.throwAway":`Discard`,"talk.joined":`{name} joined the chat`,"talk.left":`{name} left the chat`,"talk.away":`{name} is away`,"talk.back":`{name} is back`,"talk.renamed":`Name changed to {name}`,"talk.shared":`{name} shared a link`,"talk.file":`{name} sent the file {file}`,"talk.retracted":`Message retracted`,"talk.ended":`The chat has ended`,"talk.endedEmpty":`The chat has ended because everyone left`,"talk.endedWait":`The chat has ended because no agent was available`,"talk.endedIdle":`The chat has ended due to inactivity`,"write.label":`Message`,"write.hint":`Type a message`,"write.send":`Send`,"file.send":`Attach a file`,"file.pending":`Uploads in progress`,"file.progress":`Upload progress of {file}`,"file.sent":`{sent} of {all}`,"file.cancel":`Do not send {file}`,"file.again":`Retry`,"file.open":`Open {file}`,"file.save":`Download`,"file.options":`Options for {file}`,"file.sure":`Delete for everyone?`,"file.gone":`{file} was deleted`,"file.trouble":`This file cannot be opened right now.`,"form.optional":`optional`,"form.choose":`Select an option`,"refused.tooLong":`This message is too long. Shorten it and try again.`,"refused.text":`This text contains characters that cannot be sent. Edit it and try again.`,"refused.ended":`Not sent because the chat has ended.`,"refused.gone":`This chat is no longer available. Please start a new one.`,"refused.busy":`Too many requests. Please wait a moment and try again.`,"refused.service":`Chat is not available here. Please contact us another way.`,"refused.signIn":`Please sign in on this website first, then open the chat again.`,"refused.invitation":`This invitation has expired or was already used. Please ask for a new one.`,"refused.link":`This link is no longer valid. Please start a new chat.`,"refused.fileLarge":`This file is too large. The maximum size is {size}.`,"refused.fileFull":`Not sent because this chat has reached its file limit.`,"refused.fileType":`This file type is not allowed.`,"refused.fileHarmful":`This file was blocked by the virus scanner.`,"refused.fileEarly":`You can send files once an agent has joined.`,"refused.files":`File uploads are not available in this chat.`,"refused.other":`Something went wrong. Please try again.`}
,he
,A
,ge
,_e=Object.is
,et=0
,tt=[]
,nt=[]
,j=e
,rt=j.__r
,it=j.diffed
,at=j.__c
,ot=j.unmount
;function st(e){var t=he++
;j.__h&&j.__h(A,t,et||e),et=0;
var n=A.__H||(A.__H={__:[],__h:[]})
;return n.__[t]||(n.__[t]={})}
function ct(e){return et=1,lt(sn,e)}
function lt(e,t,n){var r
,i=st(2)
;return i.t=e,i.__c||(i.__=[n?n(t):sn(void 0,t),function(e){var t=(i.__N||i.__)[0]
,n=i.t(t,e)
;_e(t,n)||(i.__N=[n,i.__[1]],i.__c.setState({}))
}],i.__c=A,A.__f||(A.__f=!0,A.shouldComponentUpdate=(r=A.shouldComponentUpdate,function(e,t,n){var i=this.__H
;if(!i)return!0;var a=!1
,o=this.props!=e
;if(i.__.some(function(e){e.__N&&(a=!0,_e(e.__[0],e.__N[0])||(o=!0))
}),r){var s=r.call(this,e,t,n)
;return a?s||o:s}return!a||o}))),i.__}
function M(e,t){var n=st(3)
;!j.__s&&on(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,A.__H.__h.push(n))
}
function ut(e,t){var n=st(4)
;!j.__s&&on(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,A.__h.push(n))
}
function dt(e){return et=5,ft(function(){return{current:e}},[])}
function ft(e,t){var n=st(7)
;return on(n.__H,t)&&(n.__=e(),n.__H=t),n.__}
function pt(e,t){return et=8,ft(function(){return e},t)}
function mt(e){var t=A.context[e.__c]
,n=st(9)
;return n.c=e,t?(n.__??(n.__=!0,t.sub(A)),t.props.value):e.__}
function ht(){for(var e=st(11)
,t=A.__v
;!e.__;){var n=t.__c||t
,r=n.__m||!t.__&&(n.__m=[`P0`,0])
;r&&(e.__=r[0]+`-`+r[1]++),t=t.__
}return e.__}
function gt(e){for(var t
,n=[]
,r=function(){try{rn(t)
}catch(r){e?j.__e(r,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw r},n.push(t))
}}
;t=nt.shift();)r();
nt=n
}
function _t(){var e
;do for(gt(1);e=tt.shift();){var t=e.__H
;if(e.__P&&t)try{t.__h.some(rn),t.__h.some(an),t.__h=[]
}catch(n){t.__h=[],j.__e(n,e.__v)
}}while(nt.length)}
j.__k=gt,j.__r=function(e){rt&&rt(e);
var t=e.__c
,n=t.__H
;n&&(A==t?t.__h=[]:(n.__h.some(rn),n.__h.some(an)),n.__h=[],n.__.some(function(e){e.__N&&(e.__=e.__N),e.u=e.__N=void 0
})),A=t,he=0
},j.diffed=function(e){it&&it(e);
var t=e.__c
;t&&t.__H&&(t.__H.__h.length&&nn(tt.push(t)),t.__H.__.some(function(e){e.u&&(e.__H=e.u)
})),A=null
},j.__c=function(e,t){t.some(function(e){try{e.__h.some(rn),e.__h=e.__h.filter(function(e){return!e.__||an(e)})
}catch(t){e.__h=[function(){throw t}]
}}),at&&at(e,t)
},j.unmount=function(e){ot&&ot(e);
var t
,n
,r=e.__c
;r&&r.__H&&(r.__H.__.some(function(r){try{if(r.__P&&r.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;
n&&=n.__c
}r.__P=n,nn(nt.push(r))
}else rn(r)
}catch(e){t=e
}}),r.__H=void 0,t&&j.__e(t,r.__v))
};
var en=typeof requestAnimationFrame==`function`
;function tn(e){var t=function(){clearTimeout(n),en&&cancelAnimationFrame(r),setTimeout(e)
}
,n=setTimeout(t,35)
,r=en&&requestAnimationFrame(t)
}
function nn(e){e!=1&&ge==j.requestAnimationFrame||((ge=j.requestAnimationFrame)||tn)(_t)
}
function rn(e){var t=e.__c
;typeof t==`function`&&(e.__c=void 0,t())
}
function an(e){e.__c=e.__()
}
function on(e,t){return!e||e.length!=t.length||t.some(function(t,n){return!_e(t,e[n])})}
function sn(e,t){return typeof t==`function`?t(e):t}
var cn=Symbol.for(`preact-signals`)
;function ln(){if(P>1)P--;
else{var e
,t=!1
;for((function(){var e=_n
;for(_n=void 0;e!==void 0;){var t=e.S
;if(t.v===e.v)for(var n=t.t
;n!==void 0;n=n.x)n.i===e.i&&(n.i=t.i);
e=e.o
}})();pn!==void 0;){var n=pn
;for(pn=void 0,mn++;n!==void 0;){var r=n.u
;if(n.u=void 0,n.f&=-3,!(8&n.f)&&nr(n))try{n.c()
}catch(n){t||=(e=n,!0)
}n=r
}}if(mn=0,P--,t)throw e}}
function un(e){if(P>0)return e();gn=++hn,P++;
try{return e()}finally{ln()
}}
var dn
,N=void 0
;function fn(e){var t=N
,n=dn
;dn=N=void 0;
try{return e()}finally{N=t,dn=n
}}
var pn=void 0
,P=0
,mn=0
,hn=0
,gn=0
,_n=void 0
,er=0
;function tr(e){if(N!==void 0){var t=e.n
;if(t===void 0||t.t!==N)return t={i:0,S:e,p:N.s,n:void 0,t:N,e:void 0,x:void 0,r:t},N.s!==void 0&&(N.s.n=t),N.s=t,e.n=t,32&N.f&&e.S(t),t;if(t.i===-1)return t.i=0,t.n!==void 0&&(t.n.p=t.p,t.p!==void 0&&(t.p.n=t.n),t.p=N.s,t.n=void 0,N.s.n=t,N.s=t),t}}
function F(e,t){this.v=e,this.i=0,this.n=void 0,this.t=void 0,this.l=0,this.W=t?.watched,this.Z=t?.unwatched,this.name=t?.name
}
F.prototype.brand=cn,F.prototype.h=function(){return!0},F.prototype.S=function(e){var t=this
,n=this.t
;n!==e&&e.e===void 0&&(e.x=n,this.t=e,n===void 0?fn(function(){var e
;(e=t.W)==null||e.call(t)
}):n.e=e)
},F.prototype.U=function(e){var t=this
;if(this.t!==void 0){var n=e.e
,r=e.x
;n!==void 0&&(n.x=r,e.e=void 0),r!==void 0&&(r.e=n,e.x=void 0),e===this.t&&(this.t=r,r===void 0&&fn(function(){var e
;(e=t.Z)==null||e.call(t)
}))
}},F.prototype.subscribe=function(e){var t=this
;return dr(function(){var n=t.value
;fn(function(){return e(n)})
},{name:`sub`})},F.prototype.valueOf=function(){return this.value},F.prototype.toString=function(){return this.value+``},F.prototype.toJSON=function(){return this.value},F.prototype.peek=function(){var e=this
;return fn(function(){return e.value})},Object.defineProperty(F.prototype,"value",{get:function(){var e=tr(this)
;return e!==void 0&&(e.i=this.i),this.v},set:function(e){if(e!==this.v){if(mn>100)throw Error(`Cycle detected`);{let e=this
;P!==0&&mn===0&&e.l!==gn&&(e.l=gn,_n={S:e,v:e.v,i:e.i,o:_n})
}this.v=e,this.i++,er++,P++;
try{for(var t=this.t
;t!==void 0;t=t.x)t.t.N()
}finally{ln()
}}}});
function I(e,t){return new F(e,t)}
function nr(e){for(var t=e.s
;t!==void 0;t=t.n)if(t.S.i!==t.i||!t.S.h()||t.S.i!==t.i)return!0;return!1}
function rr(e){for(var t=e.s
;t!==void 0;t=t.n){var n=t.S.n
;if(n!==void 0&&(t.r=n),t.S.n=t,t.i=-1,t.n===void 0){e.s=t;
break}}}
function ir(e){for(var t=e.s
,n=void 0
;t!==void 0;){var r=t.p
;t.i===-1?(t.S.U(t),r!==void 0&&(r.n=t.n),t.n!==void 0&&(t.n.p=r)):n=t,t.S.n=t.r,t.r!==void 0&&(t.r=void 0),t=r
}e.s=n
}
function ar(e,t){F.call(this,void 0,t),this.x=e,this.s=void 0,this.g=er-1,this.f=4
}
ar.prototype=new F,ar.prototype.h=function(){if(this.f&=-3,1&this.f)return!1;if((36&this.f)==32||(this.f&=-5,this.g===er))return!0;if(this.g=er,this.f|=1,this.i>0&&!nr(this))return this.f&=-2,!0;var e=N
;try{rr(this),N=this;
var t=this.x()
;(16&this.f||this.v!==t||this.i===0)&&(this.v=t,this.f&=-17,this.i++)
}catch(e){this.v=e,this.f|=16,this.i++
}return N=e,ir(this),this.f&=-2,!0},ar.prototype.S=function(e){if(this.t===void 0){this.f|=36;
for(var t=this.s
;t!==void 0;t=t.n)t.S.S(t)
}F.prototype.S.call(this,e)
},ar.prototype.U=function(e){if(this.t!==void 0&&(F.prototype.U.call(this,e),this.t===void 0)){this.f&=-33;
for(var t=this.s
;t!==void 0;t=t.n)t.S.U(t)
}},ar.prototype.N=function(){if(!(2&this.f)){this.f|=6;
for(var e=this.t
;e!==void 0;e=e.x)e.t.N()
}},Object.defineProperty(ar.prototype,"value",{get:function(){if(1&this.f)throw Error(`Cycle detected`);var e=tr(this)
;if(this.h(),e!==void 0&&(e.i=this.i),16&this.f)throw this.v;return this.v}});
function or(e,t){return new ar(e,t)}
function sr(e){var t=e.j
;if(e.j=void 0,typeof t==`function`){P++;
var n=N
;N=void 0;
try{t()
}catch(t){throw e.x=void 0,e.f&=-2,e.f|=8,cr(e),t}finally{N=n,ln()
}}}
function cr(e){for(var t=e.s
;t!==void 0;t=t.n)t.S.U(t);
e.s=void 0,sr(e)
}
function lr(e){if(N!==this)throw Error(`Out-of-order effect`);ir(this),N=e,this.f&=-2;
try{8&this.f&&cr(this)
}finally{ln()
}}
function ur(e,t){this.x=e,this.j=void 0,this.s=void 0,this.u=void 0,this.f=32,this.name=t?.name,dn&&dn.push(this)
}
ur.prototype.c=function(){var e=this.S()
;try{if(8&this.f||this.x===void 0)return;var t=this.x()
;typeof t==`function`&&(this.j=t)
}finally{e()
}},ur.prototype.S=function(){if(1&this.f)throw Error(`Cycle detected`);this.f|=1,this.f&=-9,sr(this),rr(this),P++;
var e=N
;return N=this,lr.bind(this,e)},ur.prototype.N=function(){2&this.f||(this.f|=2,this.u=pn,pn=this)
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
var a=ft(function(){for(var e=t
,r=t.__v
;r=r.__;)if(r.__c){r.__c.__$f|=4;
break}var a=or(function(){var e=i.value.value
;return e===0?0:!0===e?``:e||``})
,o=or(function(){return!Array.isArray(a.value)&&!n(a.value)})
,s=dr(function(){if(this.N=ui,o.value){var t=a.value
;e.__v&&e.__v.__e&&e.__v.__e.nodeType===3&&(e.__v.__e.data=t)
}})
,c=t.__$u.d
;return t.__$u.d=function(){s(),c.call(this)
},[o,a]},[])
,o=a[0]
,s=a[1]
;return o.value?s.peek():s.value}
ni.displayName=`ReactiveTextNode`,Object.defineProperties(F.prototype,{constructor:{configurable:!0,value:b(S,null).constructor},type:{configurable:!0,value:ni},props:{configurable:!0,get:function(){var e=this
;return{data:{get value(){return e.value}}}}},__b:{configurable:!0,value:1}}),ei(`__b`,function(e,t){if(ti(),pr=void 0,typeof t.type==`string`){var n
,r=t.props
;for(var i
 in r)if(i!==`children`){var a=r[i]
;a instanceof F&&(n||(t.__np=n={}),n[i]=a,r[i]=a.peek())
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
,a=I(n)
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
}),ei(`__k`,function(e){return fn(e)}),ei(`__h`,function(e,t,n,r){r<3&&(t.__$f|=2),e(t,n,r)
}),C.prototype.shouldComponentUpdate=function(e,t){if(this.__R)return!0;var n=this.__$u
,r=n&&n.s!==void 0
;for(var i
 in t)return!0;if(this.__f||typeof this.u==`boolean`&&!0===this.u){var a=2&this.__$f
;if(!(r||a||4&this.__$f)||1&this.__$f)return!0}else if(!(r||4&this.__$f)||3&this.__$f)return!0;for(var o
 in e)if(o!==`__source`&&e[o]!==this.props[o])return!0;for(var s
 in this.props)if(!(s in e))return!0;return!1};
function L(e,t){return ft(function(){return I(e,t)},[])}
function ii(e,t){var n=dt(e)
;return n.current=e,pr.__$f|=4,ft(function(){return or(function(){return n.current()},t)},[])}
var ai=typeof requestAnimationFrame>`u`?setTimeout:function(e){var t=function(){clearTimeout(n),cancelAnimationFrame(r),e()
}
,n=setTimeout(t,35)
,r=requestAnimationFrame(t)
}
,oi=function(e){queueMicrotask(function(){queueMicrotask(e)
})
}
;function si(){un(function(){for(var e
;e=gr.shift();)fr.call(e)
})
}
function ci(){gr.push(this)===1&&(e.requestAnimationFrame||ai)(si)
}
function li(){un(function(){for(var e
;e=_r.shift();)fr.call(e)
})
}
function ui(){_r.push(this)===1&&(e.requestAnimationFrame||oi)(li)
}
function di(e,t){var n=dt(e)
;n.current=e;
var r=pr
;M(function(){return dr(function(){if(this.N=ci,!(r&&8&r.__$f))return n.current()},t)},[])
}
var R=I(`en`)
,fi=I(null)
,pi=[`ar`,`fa`,`he`,`ur`]
,mi=`en`
,hi=[]
,gi=e=>`⁨${e}⁩`
;function _i(e,t={}){let n=I({code:`en`,texts:e})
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
,da=_i(me,la)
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
var uo={"event.queued":`In queue: {queue}`,"event.offered":`Offered to {agent}`,"event.offerEnded":`{agent} did not accept the offer`,"event.assigned":`Assigned to {agent}`,"event.concluded":`{agent} completed wrap-up`,"event.transferred":`Transferred to {to}`,"event.disposition":`Outcome: {code}`,"event.note":`Note`,"talk.original":`Masked in the transcript. Visible to you until {time}.`,"event.customerData":`{name} (customer)`,"event.data":`Saved: {data}`,"event.joinedHidden":`{name} joined, hidden from the customer`,"event.importedEnd":`Closed in the previous system`,"event.idle":`The chat is inactive and will close soon`,"event.stopped":`Conversation completed`,"event.toColleagues":`Internal note from {name}`,"event.toSupervisors":`{name} to supervisors`,"event.toOne":`{name} to {only}`,"event.identified":`Linked to a contact (unverified)`,"event.identifiedVerified":`Linked to a contact (verified)`,"event.relinked":`Linked to another contact`,"event.invited.consult":`{from} asked {to} for a consult`,"event.invited.conference":`{from} invited {to} to a conference`,"event.invitationDeclined":`{name} declined the invitation`,"event.invitationTimedOut":`The invitation to {name} expired`,"event.invitationUnavailable":`{name} is unavailable for the invitation`,"event.invitationCancelled":`The invitation to {name} was canceled`,"event.consultBegan":`{name} joined as a consultant, hidden from the customer`,"event.consultEnded":`The consult with {name} ended`,"event.warmTransfer":`Warm transfer to {name}`,"event.taken":`{name} took the conversation`,"event.parked":`Snoozed until {due}`,"event.parkedToClose":`Snoozed; closes on {due}`,"event.unparked":`Resumed`,"event.unparked.message":`Open again: the customer wrote`,"event.unparked.due":`Open again: the snooze has ended`,"event.unparked.failed":`Open again: a reply was not delivered`,"event.unparked.related":`Open again`,"event.waitsAgain":`The customer needs a reply again`,"event.tags":`Tags: {changes}`,"event.contactTags":`Contact tags: {changes}`,"event.completing":`{name} completed this conversation`,"event.completingSpam":`{name} marked this conversation as spam`,"event.undone":`{name} undid that`,"event.keptOpen":`It stays open, because something changed before it closed`,"event.linked.merged_from":`{name} merged another conversation into this one`,"event.linked.merged_into":`{name} merged this conversation into another one`,"event.linked.forward_failed":`The forward did not reach its recipient`,"event.linked.forward_answered":`The forward was answered`,"event.linked.reopens":`{name} reopened this conversation`,"event.followedUp":`Followed up in a later conversation`,"event.followUpDismissed":`{name} dismissed the follow-up`,"event.missedFirstReply":`The deadline for the first reply was missed`,"event.missedNextReply":`The deadline for the next reply was missed`,"workbin.own":`Me`,"workbin.personal":`{name}`,"tags.find":`Find a tag`,"tags.create":`Create the tag “{tag}”`,"tags.remove":`Remove tag {tag}`,"part.failed":`This part of the page did not load. Please reload the page.`,"form.cancel":`Cancel`,"form.close":`Close`,"deferred.closed":`Asked to leave a message: outside opening hours`,"deferred.unstaffed":`Asked to leave a message: no agent was signed in`,"deferred.full":`Asked to leave a message: the queue was full`,"deferred.slow":`Asked to leave a message: the wait was long`,"customer.numbered":`Customer {number}`,"customer.visitor":`Visitor {code}`,"role.customer":`Customer`,"role.recipient":`Recipient`,"role.agent":`Agent`,"role.supervisor":`Supervisor`,"role.bot":`Bot`,"role.flow":`Automated message`,"role.system":`System`,"role.integration":`Integration`,"page.all":`Pages`,"page.inbox":`Inbox`,"page.contacts":`Contacts`,"page.watch":`Monitor`,"page.responses":`Responses`,"page.reports":`Reports`,"page.admin":`Admin`,"self.menu":`{name}: account and sign out`,"self.language":`Language`,"self.browserLanguage":`Same as browser`,"self.secondFactor":`Two-step verification`,"self.signOut":`Sign out`,"password.change":`Change password`,"password.choose":`Choose a password`,"password.temporary":`Your password is temporary. Choose your own to continue.`,"password.current":`Current password`,"password.new":`New password`,"password.hint":`at least {length} characters`,"password.again":`Repeat the new password`,"password.save":`Save password`,"password.done":`Your password has been changed. Your other devices are signed out.`,"password.short":`The new password must have at least {length} characters.`,"password.differs":`The two entries of the new password differ.`,"password.same":`The new password must differ from the current one.`,"password.wrong":`The current password is incorrect.`,"password.none":`You sign in with your company account. Change your password there.`,"status.keys":`Shortcuts:`,"status.current":`Updated {time}`,"status.lost":`Offline. Last updated {time}`,"status.away":`Offline. Reconnecting…`,"choose.colleague":`Find a colleague`,"choose.more":`Type to find more`,"choose.searching":`Searching…`,"choose.failed":`The search is unavailable. Trying again…`,"choose.none":`No matches`,"signIn.title":`Sign in to Holdfast`,"signIn.name":`Name or email`,"signIn.forgot":`Forgot password?`,"signIn.password":`Password`,"signIn.go":`Sign in`,"signIn.silent":`The server is not responding. Try again in a moment.`,"refused.offerOver":`The offer expired or was accepted by another agent.`,"refused.notAssigned":`This conversation is not assigned to you. Accept or join it first.`,"refused.signedOut":`You were signed out. Sign in again to continue your conversations.`,"refused.signIn":`Incorrect name or password.`,"refused.attempts":`Too many attempts. Try again in a minute.`,"refused.state":`This action is not possible in your current status.`,"refused.target":`This queue or agent no longer exists. Choose another.`,"refused.disposition":`This outcome no longer exists. Choose another.`,"refused.notAllowed":`You do not have permission to do this.`,"refused.atCapacity":`You do not have enough free capacity. Complete or snooze a conversation first.`,"refused.alreadyAssigned":`Another agent has already taken this conversation.`,"refused.alreadyInvited":`This colleague or queue is already invited or taking part.`,"refused.noConsult":`This invitation or consult has already ended.`,"refused.notAsync":`Conversations of this service cannot be snoozed.`,"refused.actionOpen":`Still open: an action is running or needs approval. Wait for it, or approve or decline it first.`,"refused.uploadRunning":`Still open: a file is being uploaded. Try again when it has been sent.`,"refused.unreadMessages":`Still open: the customer has just written, or an action has failed. Read what is new first.`,"refused.noTag":`This tag no longer exists. Choose another.`,"refused.noContact":`This contact does not exist or belongs to another unit.`,"refused.sameContact":`These are already the same contact.`,"refused.notMerged":`These contacts are no longer merged.`,"refused.versionConflict":`The contact was changed in the meantime. Save again to apply your changes to the new version.`,"refused.replyWindowClosed":`The reply window is closed. Send a template, or wait until the customer writes.`,"refused.optedOut":`The customer has opted out of messages on this channel.`,"refused.noChannel":`This channel is no longer configured.`,"refused.noTemplate":`This template is no longer configured.`,"refused.noMessage":`This message is no longer available.`,"refused.notFailed":`This message has already been sent again.`,"refused.alreadySent":`A message to a channel cannot be retracted.`,"refused.retractExpired":`It is too late to retract this message.`,"refused.noIdentifier":`This visitor cannot be blocked, because they gave no email address, phone number or customer number.`,"refused.onHold":`A legal hold protects this data. An admin must release it first.`,"refused.erased":`This conversation was erased.`,"refused.levelTooLow":`This feature is not enabled on the server.`,"refused.alreadyClosed":`The conversation is already closed. You can reopen it.`,"refused.differentCustomer":`Not merged: these conversations may belong to different people.`,"refused.alreadyAnswered":`Not sent: a colleague has just replied. Read their reply first.`,"colleague.away":`Away until {day}`,"event.waitReturned":`The previous conversation needs a reply again. An answer may not have been delivered.`,"event.inInbox":`Waiting for the team`,"event.folded":`{count} events`,"wait.seconds":`{count} s`,"wait.minutes":`{count} min`,"wait.hours":`{count} h`,"wait.days":`{count} d`}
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
,a={id:this.uid(),...t().query}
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
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),_o(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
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
;if(r)return r;let i=I(nl.get(n)??e.get(t)??``)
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
var hl=I(ml())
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
,q=I(lu()?null:ou())
,uu=or(()=>q.value?.roles?.includes(`supervisor`)??q.value!==null)
,du=or(()=>q.value?.roles?.includes(`admin`)??!1)
,fu=I()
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
,X=I(null)
,md=I(!1)
,hd=I(void 0)
,gd=or(()=>new Map(X.value?.agents.map(e=>[e.agent,e])))
,_d={requested:new Set,next:[]}
,ef=e=>J(`GET /v1/colleagues`,{query:{limit:ud,...e},timeoutMs:pd})
;function tf(e,t=[]){let n=X.peek()
;if(!n)return;let r=new Map([...t,...n.agents,...e].map(e=>[e.agent,e]))
;X.value={...n,agents:[...r.values()]}
}
async function nf(e){let{agents:t,cursor:n,available:r}=await ef(e)
;return tf(t,t),e.availability&&(hd.value=r),n!==null}
async function rf(){let[e,t]=[_d.next.splice(0),[]]
;try{if(e.length>fd)return tf((await J(`GET /v1/choices`,{}))?.agents??[]);for(let n=0
;n<e.length;n+=dd)t.push(...(await ef({agent:e.slice(n,n+dd).join(`,`)})).agents);
tf(t)
}catch{await ho(pd);
for(let t
 of e)_d.requested.delete(t);
tf(t)
}}
function af(e){let t=gd.value.get(e)
;return!t&&e&&md.value&&!_d.requested.has(e)&&(_d.requested.add(e),_d.next.push(e)===1&&setTimeout(rf)),t}
async function of(){try{let e=X.peek()
,t=await J(`GET /v1/choices`,{query:e&&!md.peek()?{}:{agents:`none`,unless:e?.revision??``}})
;if(!t)return;let{agents:n,cursor:r}=t.revision?await ef({}):{...t,cursor:null}
;if(t.revision&&t.revision===X.peek()?.revision)return;_d.requested.clear(),un(()=>{md.value=r!==null||n.length>ud,X.value={...t,agents:n}
})
}catch{}}
var sf=e=>V(e,X.value?.queues.find(t=>t.queue===e)?.title)
,cf=e=>V(e,X.value?.services.find(t=>t.service===e)?.title)
,lf=e=>af(e)?.nick||e
,uf=e=>V(e)
,df=e=>X.value?.services.find(t=>t.service===e)
,ff=e=>X.value?.channels.find(t=>t.channel===e)
,pf=new Map([[`sms`,`SMS`],[`whatsapp`,`WhatsApp`]])
;function mf(e){let t=ff(e)?.title
;return V(e,t&&t!==e?t:pf.get(e))}
var hf=(e,t)=>V(e,df(t)?.steps.find(t=>t.step===e)?.title)
,gf=e=>V(e,X.value?.tags.find(t=>t.tag===e)?.title)
,_f=e=>V(e,X.value?.actions.find(t=>t.action===e)?.title)
,ep=e=>(X.value?.tags??[]).filter(({units:t})=>!e||t.includes(e)).map(({tag:e})=>e)
,tp=(e={})=>Object.entries(e).map(([e,t])=>`${V(e)} ${t}`).join(`, `)
,np=I([])
;function rp(e){let t=e.match(/^agent:(.*)/)?.[1]
;return t===void 0?V(e,np.value.find(t=>t.workbin===e)?.title):t===q.value?.agent?B(`workbin.own`):B(`workbin.personal`,{name:lf(t)})}
var ip=e=>e.async||e.leave_message
,ap=()=>X.value?.services.some(({inbox:e})=>e)??!1
,op=Symbol.for(`pv`)
,sp=0
;function Z(t,n,r,i,a,o){n||={};
var s
,c
,l=n
;if(`ref`in l&&typeof t!=`function`)for(c in l={},n)c==`ref`?s=n[c]:l[c]=n[c];
var u={type:t,props:l,key:r,ref:s,__k:null,__:null,__b:0,__e:null,__c:null,constructor:op,__v:--sp,__i:-1,__u:0}
;return(a||o)&&(u.__source=a,u.__self=o),e.vnode&&e.vnode(u),u}
var cp=`M12 2.5v10M12 8.5c3.2 0 4.7-2 4.7-5M12 6.5c-2.7 0-4-1.5-4-3.5M12 12.5c0 4.5-6 3-7 8M12 12.5c0 4.5 6 3 7 8M12 12.5v8M3 20.5h18`
,Q=e=>({size:t,mirror:n,class:r})=>Z(`svg`,{class:`icon ${t??``} ${n?`turn`:``} ${r??``}`,viewBox:`0 0 16 16`,"aria-hidden":`true`,children:e()})
,lp=Q(()=>Z(`path`,{d:cp,transform:`scale(0.667)`,"stroke-width":`1.7`}))
,up=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`2.5`,width:`12`,height:`11`,rx:`2`}),Z(`path`,{d:`M6 2.5v11M8.5 6h3M8.5 9h3`})]}))
,dp=Q(()=>Z(S,{children:[Z(`path`,{d:`M3 12.5a6.2 6.2 0 1 1 10 0`}),Z(`path`,{d:`M8 9.5 10.3 6M8 9.5h0`})]}))
,fp=Q(()=>Z(S,{children:[Z(`path`,{d:`M2.5 8a5.6 5.6 0 1 0 1.9-4.2L2.5 5.5`}),Z(`path`,{d:`M2.5 2.5v3h3M8 5v3.2l2 1.3`})]}))
,pp=Q(()=>Z(`path`,{d:`M2.5 2.5v11h11M6 11V8M9 11V4.5M12 11V6.5`}))
,mp=Q(()=>Z(S,{children:[Z(`path`,{d:`M2 5h6M11.6 5H14M2 11h2.2M7.8 11H14`}),Z(`circle`,{cx:`9.8`,cy:`5`,r:`1.8`}),Z(`circle`,{cx:`6`,cy:`11`,r:`1.8`})]}))
,hp=Q(()=>Z(`path`,{d:`M4.5 6.3 8 9.8l3.5-3.5`}))
,gp=Q(()=>Z(S,{children:[Z(`circle`,{cx:`7`,cy:`7`,r:`4.5`}),Z(`path`,{d:`M10.4 10.4 14 14`})]}))
,_p=Q(()=>Z(S,{children:[Z(`path`,{d:`M2.4 13.6l.8-2.8a5.9 5.9 0 1 1 2.2 2.1z`}),Z(`path`,{d:`M6 6c0 2.3 1.7 4 4 4`})]}))
,em=Q(()=>Z(S,{children:[Z(`path`,{d:`M3.5 3h9A1.5 1.5 0 0 1 14 4.5v5a1.5 1.5 0 0 1-1.5 1.5H7.5L4.5 13.5V11h-1A1.5 1.5 0 0 1 2 9.5v-5A1.5 1.5 0 0 1 3.5 3z`}),Z(`path`,{d:`M5.3 7h0M8 7h0M10.7 7h0`})]}))
,tm=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`3`,width:`12`,height:`10`,rx:`2`}),Z(`path`,{d:`M2 6.3h12`})]}))
,nm=Q(()=>Z(S,{children:[Z(`path`,{d:`M14 2.5 2 7.2l4.3 1.9L8.5 13.5z`}),Z(`path`,{d:`M14 2.5 6.3 9.1`})]}))
,rm=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`3`}),Z(`circle`,{cx:`8`,cy:`8`,r:`2.4`}),Z(`path`,{d:`M11.2 4.8h0`})]}))
,im=Q(()=>Z(S,{children:[Z(`rect`,{x:`2`,y:`3.5`,width:`12`,height:`9`,rx:`1.5`}),Z(`path`,{d:`M2.5 4.5 8 8.7l5.5-4.2`})]}))
,am=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`3.4`,r:`1.4`}),Z(`path`,{d:`M8 4.8V14M5.5 7.2h5M2.8 9.3c0 2.8 2.3 4.7 5.2 4.7s5.2-1.9 5.2-4.7`})]}))
,om=Q(()=>Z(S,{children:[Z(`path`,{d:`M3 10V8a5 5 0 0 1 10 0v2`}),Z(`rect`,{x:`2`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`}),Z(`rect`,{x:`11.4`,y:`9.3`,width:`2.6`,height:`4`,rx:`1`})]}))
,sm=Q(()=>Z(`path`,{d:`M2.5 5.3h10.2M10 2.6l2.7 2.7L10 8M13.5 10.7H3.3M6 8l-2.7 2.7L6 13.4`}))
,cm=Q(()=>Z(`path`,{d:`M3.5 8h0M8 8h0M12.5 8h0`,"stroke-width":`2`}))
,lm=Q(()=>Z(S,{children:[Z(`path`,{d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}),Z(`path`,{d:`M5.8 8l1.6 1.6 3-3.4`})]}))
,um=Q(()=>Z(`path`,{d:`M3.3 8.6l3 3 6.4-7.2`}))
,dm=Q(()=>Z(`path`,{d:`M6.3 4.2A6.5 6.5 0 0 1 8 4c3.9 0 6.2 4 6.2 4a11 11 0 0 1-1.7 2.1M4 5.3A10.5 10.5 0 0 0 1.8 8S4.1 12 8 12c1 0 1.9-.3 2.7-.6M2.5 2.5l11 11`}))
,fm=Q(()=>Z(S,{children:[Z(`path`,{d:`M1.8 8S4.1 4 8 4s6.2 4 6.2 4-2.3 4-6.2 4S1.8 8 1.8 8z`}),Z(`circle`,{cx:`8`,cy:`8`,r:`1.7`})]}))
,pm=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`8`,height:`8`,rx:`1.5`}),Z(`path`,{d:`M13.5 6v6a1.5 1.5 0 0 1-1.5 1.5H6`})]}))
,mm=Q(()=>Z(`path`,{d:`M1.3 8.6l3 3L10.5 4.4M7.6 10.9l.7.7L14.7 4.4`}))
,hm=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Z(`path`,{d:`M8 4.8V8l2.2 1.4`})]}))
,gm=Q(()=>Z(`path`,{d:`M2 6.5a9 9 0 0 1 3.2-2M8 3.8c2.3 0 4.4 1 6 2.7M4.6 9.3a5 5 0 0 1 2.6-1.4M8 12.3h0M2.5 2.5l11 11`}))
,_m=Q(()=>Z(`path`,{d:`M6.3 4.5 9.8 8l-3.5 3.5`}))
,eh=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`2.5`,width:`11`,height:`11`,rx:`2.5`}),Z(`path`,{d:`M9.3 5.3l-2.6 5.4`})]}))
,th=Q(()=>Z(`path`,{d:`M13 7.5 8 12.6a3 3 0 0 1-4.3-4.3l5.3-5.2a2 2 0 0 1 2.9 2.9L6.7 11a1 1 0 0 1-1.4-1.4L9.8 5`}))
,nh=Q(()=>Z(`path`,{d:`M6 4h8M6 8h8M6 12h8M2.6 4h0M2.6 8h0M2.6 12h0`}))
,rh=Q(()=>Z(`path`,{d:`M3 8h9.5M8.5 4l4 4-4 4`}))
,ih=Q(()=>Z(`path`,{"stroke-dasharray":`2 2.2`,d:`M8 1.8l5 1.8v4c0 3.2-2.1 5.4-5 6.6-2.9-1.2-5-3.4-5-6.6v-4z`}))
,ah=Q(()=>Z(S,{children:[Z(`circle`,{cx:`6.5`,cy:`5.5`,r:`2.5`}),Z(`path`,{d:`M2 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4M13 4.5v4M11 6.5h4`})]}))
,oh=Q(()=>Z(`path`,{d:`M8 3v10M3 8h10`}))
,sh=Q(()=>Z(S,{children:[Z(`rect`,{x:`2.5`,y:`3.5`,width:`11`,height:`10`,rx:`2`}),Z(`path`,{d:`M2.5 6.8h11M5.5 2v2.5M10.5 2v2.5`})]}))
,ch=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.8`}),Z(`path`,{d:`M2.2 8h11.6M8 2.2c3.2 3.4 3.2 8.2 0 11.6M8 2.2c-3.2 3.4-3.2 8.2 0 11.6`})]}))
,lh=Q(()=>Z(`path`,{d:`M8 2.5v7M5 6.8l3 3 3-3M3 13h10`}))
,uh=Q(()=>Z(`path`,{d:`M4 4l8 8M12 4l-8 8`}))
,dh=Q(()=>Z(`path`,{d:`M4 2.8h8A2.2 2.2 0 0 1 14.2 5v4.3a2.2 2.2 0 0 1-2.2 2.2H8.2L4.8 14v-2.5H4a2.2 2.2 0 0 1-2.2-2.2V5A2.2 2.2 0 0 1 4 2.8z`}))
,fh=Q(()=>Z(`path`,{d:`M8 13V3.5M4 7.5l4-4 4 4`}))
,ph=Q(()=>Z(S,{children:[Z(`rect`,{x:`3`,y:`5.5`,width:`10`,height:`7.5`,rx:`2`}),Z(`path`,{d:`M8 5.5V2.8M6 9.2h0M10 9.2h0`})]}))
,mh=Q(()=>Z(`path`,{d:`M4 2h5l3.5 3.5V14H4zM9 2v3.5h3.5`}))
,hh=Q(()=>Z(`path`,{d:`M8 2l1.8 3.8 4.2.5-3.1 2.9.8 4.1L8 11.3l-3.7 2 .8-4.1L2 6.3l4.2-.5z`}))
,gh=Q(()=>Z(`path`,{d:`M8 2.5 14.2 13H1.8zM8 6.5v3M8 11.2h0`}))
,_h=Q(()=>Z(`path`,{d:`M4 11V7.5a4 4 0 0 1 8 0V11l1 1.5H3zM7 14.5h2`}))
,eg=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`6`}),Z(`path`,{d:`M6.3 6.5a1.7 1.7 0 1 1 2.5 1.5c-.5.3-.8.6-.8 1.1M8 11.2h0`})]}))
,tg=Q(()=>Z(`path`,{d:`M2.5 2.5h5.3l6 6-5.3 5.3-6-6zM5.5 5.5h0`}))
,ng=Q(()=>Z(`path`,{d:`M2.5 13.5l.7-3.2 7.8-7.8 2.5 2.5-7.8 7.8zM9.3 4.2l2.5 2.5`}))
,rg=Q(()=>Z(`path`,{d:`M2 9l2-6h8l2 6v4H2zM2 9h3.5l1 1.7h3l1-1.7H14`}))
,ig=Q(()=>Z(`path`,{d:`M6.5 3H3v10h10V9.5M9.5 2.5h4v4M13.5 2.5 7.5 8.5`}))
,ag=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`5.5`,r:`2.5`}),Z(`path`,{d:`M3.5 13.5c0-2.7 2-4 4.5-4s4.5 1.3 4.5 4`})]}))
,og=Q(()=>Z(`path`,{d:`M6 3.5 2.5 7 6 10.5M2.5 7h7a4 4 0 0 1 4 4v1.5`}))
,sg=Q(()=>Z(`path`,{d:`M3.5 2.5v2L8 9v4.5M12.5 2.5v2L8 9M5.5 11 8 13.5l2.5-2.5`}))
,cg=Q(()=>Z(S,{children:[Z(`circle`,{cx:`8`,cy:`8`,r:`5.75`}),Z(`path`,{d:`m4 4 8 8`})]}))
;function $({primary:e,bare:t,small:n,icon:r,iconLabel:i,children:a,class:o,...s}){let c=[e&&`main`,t&&`bare`,n&&`low`,i&&`only`,o].filter(Boolean).join(` `)
,l=i?{"aria-label":i,title:i}:{}
;return Z(`button`,{type:`button`,class:`button ${c}`,...l,...s,children:[r&&Z(r,{}),a]})}
function lg({label:e,hint:t,error:n,lines:r,choices:i,emptyLabel:a,id:o,class:s,...c}){let l=ht()
,u=o??l
,d=n?`${u}-trouble`:void 0
,f={id:u,class:`field ${s??``}`,"aria-describedby":d,"aria-invalid":n?!0:void 0}
;return Z(`div`,{class:`labelled`,children:[Z(`label`,{class:`label`,for:u,children:[e,` `,t&&Z(`span`,{class:`soft`,children:t})]}),i?Z(`select`,{...f,...c,children:[a!==void 0&&Z(`option`,{value:``,children:a}),i.map(e=>Z(`option`,{value:e.value,children:e.label},e.value))]}):r?Z(`textarea`,{rows:r,dir:`auto`,...f,...c}):Z(`input`,{dir:`auto`,...f,...c}),n&&Z(`p`,{class:`trouble`,id:d,children:n})]})}
function ug({name:e,highlighted:t,icon:n,class:r}){let i=[...(e??``).trim()][0]?.toLocaleUpperCase()
;return Z(`span`,{class:`face ${t?`ours`:``} ${r??``}`,"aria-hidden":`true`,children:n?Z(n,{}):i})}
var dg=()=>su().get(`preferences`)
,fg=()=>(dg()??{language:K.get(`language`)}).language
;async function pg(e){e!==fi.peek()&&(fi.value=e,await na(navigator.languages,fo))
}
function mg(e){return su().set(`preferences`,{language:e}),K.set(`language`,e),pg(e)}
fi.value=fg(),cu(_l,`preferences`,()=>void pg(fg()));
async function hg(){if(dg())return;let e=q.peek()?.agent
,t=await mu(`GET /v1/agents/me/account`,{}).catch(()=>null)
;t&&q.peek()?.agent===e&&(t.share_sign_in&&function(){let e=au()
;e&&eu&&(tu()||(document.cookie=`holdfast_open=${H()}${H()}; Path=/; SameSite=Lax`),iu(e)&&G.remove(`me`))
}(),await mg(t.language))
}
var gg=Promise.resolve()
;async function _g(e){let t=()=>mg(e).then(()=>J(`PUT /v1/agents/me/language`,{body:{language:e}}))
;await(gg=gg.then(t,t))
}
var e_=()=>document.documentElement.lang.startsWith(`de`)?`de`:`en`
;function t_({label:e,class:t,onClose:n,children:r}){let i=dt(null)
,a=dt(!0)
;return ut(()=>{let{current:e}=i
;return e?.showModal(),()=>{a.current=!1,e?.close()
}},[]),Z(`dialog`,{ref:i,class:t,"aria-label":e,onClose:()=>a.current&&n(),onClick:({target:e,currentTarget:t})=>{e===t&&n()
},children:r})}
function n_({title:e,action:t,disabled:n,error:r,isFinal:i,extra:a,onSubmit:o,onClose:s,children:c}){return Z(t_,{label:e,class:`form-dialog`,onClose:s,children:Z(`form`,{onSubmit:e=>{e.preventDefault(),n||o?.(new FormData(e.currentTarget))
},children:[Z(`h2`,{children:e}),c,Z(r_,{text:r}),Z(`div`,{class:`row actions`,children:[a,!i&&Z($,{onClick:s,children:B(t?`form.cancel`:`form.close`)}),t&&Z($,{type:`submit`,primary:!0,disabled:n,children:t})]})]})})}
var r_=({text:e})=>e?Z(`p`,{class:`error-line`,role:`alert`,children:e}):null
;function i_({onSelect:e,detail:t,status:n,children:r,...i}){return Z(`label`,{class:`option`,children:[Z(`input`,{type:`radio`,...i,onChange:e}),Z(`span`,{class:`grow`,children:[Z(`span`,{class:`cut`,dir:`auto`,children:r}),t&&Z(`span`,{class:`small-text soft`,children:t})]}),n&&Z(`span`,{class:`small-text soft`,children:n})]})}
var a_=600
,o_=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,`\\$&`)
;function s_(e){let t=Object.entries(e).sort(([e],[t])=>t.length-e.length).map(([e,t])=>({pattern:RegExp(`^${e.split(`{}`).map(o_).join(`(.*?)`)}$`,`s`),text:t}))
;return function e(n){if(n.length>a_)return n;for(let{pattern:r,text:i}
of t){let t=r.exec(n)?.slice(1)
;if(t)return i.replace(/\{([*-]?)\}/g,(n,r)=>{let i=t.shift()??``
;return r===`*`?e(i):r?``:i})}return n}}
var c_=I(e=>e)
,l_=()=>R.value.toLowerCase().startsWith(`de`)
;dr(()=>{l_()&&z(()=>import(`./server-de.js`).then(e=>c_.value=s_(e.default),()=>{}),[],import.meta.url)
});
var u_=e=>l_()?c_.value(e):e
,d_=e=>u_(e)===e?`en`:R.value
,f_={offer_over:`refused.offerOver`,not_assigned:`refused.notAssigned`,not_in_session:`refused.notAssigned`,not_signed_in:`refused.signedOut`,token_missing:`refused.signedOut`,token_bad:`refused.signedOut`,token_expired:`refused.signedOut`,sign_in_failed:`refused.signIn`,too_many_attempts:`refused.attempts`,agent_state:`refused.state`,no_target:`refused.target`,no_disposition:`refused.disposition`,not_allowed:`refused.notAllowed`,at_capacity:`refused.atCapacity`,already_assigned:`refused.alreadyAssigned`,already_answered:`refused.alreadyAnswered`,already_closed:`refused.alreadyClosed`,different_customer:`refused.differentCustomer`,already_invited:`refused.alreadyInvited`,no_consult:`refused.noConsult`,not_async:`refused.notAsync`,unread_messages:`refused.unreadMessages`,action_open:`refused.actionOpen`,upload_running:`refused.uploadRunning`,no_tag:`refused.noTag`,no_contact:`refused.noContact`,same_contact:`refused.sameContact`,not_merged:`refused.notMerged`,version_conflict:`refused.versionConflict`,reply_window_closed:`refused.replyWindowClosed`,opted_out:`refused.optedOut`,no_channel:`refused.noChannel`,no_template:`refused.noTemplate`,no_message:`refused.noMessage`,not_failed:`refused.notFailed`,already_sent:`refused.alreadySent`,retract_expired:`refused.retractExpired`,no_identifier:`refused.noIdentifier`,on_hold:`refused.onHold`,session_erased:`refused.erased`,level_too_low:`refused.levelTooLow`}
;function p_(e){let t=e.code&&f_[e.code]
;if(t)return B(t);let n=e.code===`malformed_field`||e.code===`too_large`
,r=e.field&&(e.field!==`text`||e.detail?.includes(`masked`))
;return n&&r&&u_(e.detail??``)||ha(e)}
var m_=(e,t=p_)=>e instanceof U?t(e.details):String(e)
,h_=class{constructor(e){this.data=I(null),this.problem=I(null),this.generation=0,this.read=e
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
;function g_(e,t,n=null){let r=ft(()=>new h_(e),[t])
;return M(()=>(r.load(),()=>r.cancel()),[r,n]),r}
function __(e=p_){let t=L(!1)
,n=L(``)
;return{busy:t,error:n,run:async r=>{if(t.peek())return!1;t.value=!0,n.value=``;
try{return await r(),!0}catch(t){return n.value=m_(t,e),!1}finally{t.value=!1
}}}}
function e1(e){let t=I(null)
,n=!1
,r=()=>{n||(n=!0,e().then(e=>t.value=e,()=>t.value=`failed`))
}
;return setTimeout(r),e=>{r();
let{value:n}=t
;return n===`failed`?Z(`p`,{class:`error-line`,role:`alert`,children:B(`part.failed`)}):n&&Z(n,{...e})}}
var t1=e1(async()=>(await z(async()=>{let{Step:e}=await import(`./account-forms.js`)
;return{Step:e}},__vite__mapDeps([0,1,2]),import.meta.url)).Step)
,n1=e1(async()=>(await z(async()=>{let{PasswordDialog:e}=await import(`./account-forms.js`)
;return{PasswordDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).PasswordDialog)
,r1=e1(async()=>(await z(async()=>{let{SecondFactorDialog:e}=await import(`./account-forms.js`)
;return{SecondFactorDialog:e}},__vite__mapDeps([0,1,2]),import.meta.url)).SecondFactorDialog)
;function i1(){let e=q.value?.nick??q.value?.agent??``
,t=L(!1)
,n=L(null)
,r=()=>n.value=null
;return M(()=>void hg(),[]),Z(`div`,{class:`self`,children:[Z(`button`,{type:`button`,popovertarget:`self`,"aria-label":B(`self.menu`,{name:e}),title:e,children:Z(ug,{name:e,highlighted:!0})}),Z(`div`,{id:`self`,popover:`auto`,class:`menu`,onBeforeToggle:({newState:e})=>t.value=e===`open`,children:[Z(`p`,{children:Z(`b`,{dir:`auto`,children:e})}),t.value&&Z(a1,{}),Z($,{small:!0,popovertarget:`self`,onClick:()=>n.value=`password`,children:B(`password.change`)}),Z($,{small:!0,popovertarget:`self`,onClick:()=>n.value=`secondFactor`,children:B(`self.secondFactor`)}),Z($,{small:!0,onClick:()=>void ld(),children:B(`self.signOut`)})]}),n.value===`password`&&Z(n1,{onClose:r}),n.value===`secondFactor`&&Z(r1,{onClose:r})]})}
function a1(){let e=L(``)
,t=t=>{e.value=``,_g(t||null).catch(t=>e.value=m_(t))
}
,n=e=>new Intl.DisplayNames(e,{type:`language`}).of(e)??e
;return Z(S,{children:[Z(lg,{label:B(`self.language`),emptyLabel:B(`self.browserLanguage`),choices:fo.map(e=>({value:e,label:n(e)})),value:fi.value??``,onChange:({currentTarget:{value:e}})=>t(e)}),Z(r_,{text:e.value})]})}
var o1=5e3
,s1=I(_c.now())
,c1=I(!0)
,l1=I(_c.now())
;function u1(e){let t=Date.now()
,n=()=>{let n=e()
;c1.value=Date.now()-(n||t)<o1,n&&(l1.value=n+_c.skew),c1.value&&(s1.value=_c.now())
}
;n();
let r=setInterval(n,1e3)
;return()=>clearInterval(r)}
var d1=e=>Math.max(0,Math.floor((s1.value-Date.parse(e))/1e3))
,f1=[[`days`,86400],[`hours`,3600],[`minutes`,60]]
;function p1(e){let[t,n]=f1.find(([,t])=>e>=t)??[`seconds`,1]
;return B(`wait.${t}`,{count:Math.max(0,Math.floor(e/n))})}
function m1(e){let t=f1.findIndex(([,t])=>e>=t)
,[n,r]=[f1[t],f1[t+1]]
;return!n||!r||e%n[1]<r[1]?p1(e):`${p1(e)} ${p1(e%n[1])}`}
function h1(e){let t=Math.round(e)>=3600
,[n,r]=t?[`hours`,`minutes`]:[`minutes`,`seconds`]
,i=Math.max(0,Math.round(t?e/60:e))
,[a,o]=[B(`wait.${n}`,{count:Math.floor(i/60)}),B(`wait.${r}`,{count:i%60})]
;return i<60?o:i%60?`${a} ${o}`:a}
var g1=e=>e===`inbox`||e===`contacts`
,_1=()=>uu.value||!!q.value?.roles?.includes(`agent`)
,e0=[{page:`inbox`,icon:rg,word:`page.inbox`},{page:`contacts`,icon:ag,word:`page.contacts`,isShown:_1},{page:`watch`,icon:dp,word:`page.watch`,isShown:()=>uu.value},{page:`reports`,icon:pp,word:`page.reports`},{page:`responses`,icon:eh,word:`page.responses`,isShown:()=>uu.value||du.value},{page:`admin`,icon:mp,word:`page.admin`,isShown:()=>du.value}]
,t0=e=>new URL(e||`.`,mc).href
,n0=e=>`${t0(``)}?${new URLSearchParams(e)}`
,r0=`holdfast-desk`
,i0=`holdfast-beside`
;function a0(){try{return window.opener?.name===r0}catch{return!1}}
function o0(e,t,n=!0){return g1(t)?g1(e)?{href:`#${t}`,target:void 0}:{href:`${t0(``)}#${t}`,target:n||a0()?r0:void 0,onClick:({currentTarget:e})=>{a0()&&(e.search=window.opener.location.search)
}}:{href:t0(t),target:g1(e)&&n?i0:void 0}}
function s0({page:e,socket:t,status:n,onKeys:r,isServing:i=!1,class:a,children:o}){return M(()=>u1(()=>t.lastReceivedAt),[t]),M(()=>{g1(e)&&(window.name=r0)
},[e]),Z(`div`,{class:`staff ${a??``}`,children:[Z(`nav`,{class:`rail`,"aria-label":B(`page.all`),children:[Z(lp,{class:`mark`}),e0.filter(({isShown:e})=>e?.()??!0).map(({page:t,icon:n,word:r})=>Z(`a`,{...o0(e,t,i),"aria-current":t===e?`page`:void 0,children:[Z(n,{size:`large`}),Z(`span`,{children:B(r)})]},t)),Z(i1,{})]}),o,Z(`footer`,{class:`status ${c1.value?``:`lost`}`,children:[n,Z(`span`,{class:`grow`}),r&&Z(`button`,{type:`button`,class:`keys`,onClick:r,children:[B(`status.keys`),` `,Z(`kbd`,{children:`?`})]}),Z(c0,{state:t.state.value})]})]})}
function c0({state:e}){let t=ro(l1.value)
;return Z(S,{children:[Z(`span`,{id:`line`,"data-state":e,class:`row as-of`,children:[Z(`span`,{class:`dot ${c1.value?`on`:``}`}),B(c1.value?`status.current`:`status.lost`,{time:t})]}),Z(`span`,{class:`unseen`,role:`status`,children:c1.value?``:B(`status.away`)})]})}
var l0=`popup-`
,u0=500
,d0=()=>window.parent!==window
,f0=()=>window.open(``,`_blank`,`popup,width=520,height=680`)
;function p0(e){return new Promise(t=>{let n=n=>{clearInterval(i),removeEventListener(`message`,r),e.close(),t(n)
}
,r=({source:t,origin:r,data:i})=>{t===e&&r===location.origin&&typeof i?.sso==`string`&&n(new URLSearchParams(i.sso))
}
,i=setInterval(()=>e.closed&&n(null),u0)
;addEventListener(`message`,r)
})}
var m0=45e3
,h0=1e3
,g0=()=>J(`GET /v1/sign-in`,{timeoutMs:m0})
;async function _0(e){let t=new Uint8Array(await crypto.subtle.digest(`SHA-256`,new TextEncoder().encode(e)))
;return btoa(String.fromCharCode(...t)).replaceAll(`+`,`-`).replaceAll(`/`,`_`).replaceAll(`=`,``)}
async function ev(e){if(!isSecureContext)return{reason:`insecure`};if(d0())return tv(e);let t=await nv(e,H())
;return`reason`in t?t:(G.set(`sso`,t.pending),location.assign(t.url),null)}
async function tv(e){let t=f0()
;if(!t)return{reason:`blocked`};let n=await nv(e,l0+H())
;if(`reason`in n)return t.close(),n;t.location.href=n.url.href;
let r=await p0(t)
;return r?iv(r,n.pending,id):{reason:`denied`}}
async function nv(e,t){let n=await g0().catch(()=>null)
;if(!n)return{reason:`silent`};let r=n.providers.find(t=>t.provider===e)
;if(!r?.authorize||!/^https?:\/\/[^/]/.test(r.authorize))return{reason:`unavailable`};let[i,a]=[H(),H()+H()]
,o={provider:e,issuer:r.issuer,state:t,nonce:i,verifier:a,page:location.href}
,s=new URL(r.authorize)
,c={response_type:`code`,client_id:r.client,redirect_uri:mc.href,scope:r.scope,state:t,nonce:i,code_challenge:await _0(a),code_challenge_method:`S256`,...K.get(`signedOut`)?{max_age:`0`}:{}}
;for(let[e,t]
of Object.entries(c))s.searchParams.set(e,t);
return{url:s,pending:o}}
async function rv(){let e=new URLSearchParams(location.search)
;if(function(e){let t=window.opener
;return!t||!e.get(`state`)?.startsWith(`popup-`)?!1:(t.postMessage({sso:e.toString()},location.origin),!0)}(e))return;let t=G.get(`sso`)
;G.remove(`sso`),history.replaceState(null,``,t?.page??mc.href);
let n=await iv(e,t,rd)
;n&&G.set(`ssoFailure`,n),location.reload()
}
async function iv(e,t,n){if(!t||t.state!==e.get(`state`))return{reason:`stale`};let{provider:r,issuer:i,verifier:a,nonce:o}=t
,[s,c]=[e.get(`iss`),e.get(`code`)]
;if(s&&s.replace(/\/+$/,``)!==i.replace(/\/+$/,``))return{reason:`stale`};if(!c)return{reason:`denied`,detail:[e.get(`error`),e.get(`error_description`)].filter(Boolean).join(`: `).slice(0,h0)};try{return n(await J(`POST /v1/sign-in`,{body:{provider:r,code:c,verifier:a,nonce:o,redirect:mc.href,device:hu()},timeoutMs:m0})),K.remove(`signedOut`),null}catch(e){return!(e instanceof U)||e.status===0?{reason:`silent`}:e.code===`provider_away`?{reason:`unavailable`}:{reason:e.code===`no_group`?`noGroup`:`rejected`,detail:po(e.message)}}}
var av={continue:`Continue with {title}`,admins:`Administrator sign-in`,or:`or use a password`,finishing:`Signing you in…`,insecure:`Single sign-on requires HTTPS. Open this page at its https:// address.`,unavailable:`The identity provider is unavailable. Try again in a moment.`,stale:`This sign-in has expired or was started in another tab. Please try again.`,blocked:`The browser blocked the sign-in window. Allow pop-ups for this site and try again.`,denied:`The identity provider did not sign you in.`,noGroup:`Your account has no access to Holdfast.`,rejected:`Sign-in failed.`,silent:`The server is not responding. Try again in a moment.`,unconfirmed:`The server did not confirm the sign-out. To be sure, sign in and out again.`}
,ov={continue:`Weiter mit {title}`,admins:`Anmeldung für Administratoren`,or:`oder mit Passwort`,finishing:`Sie werden angemeldet…`,insecure:`Single Sign-on erfordert HTTPS. Öffnen Sie diese Seite über ihre https://-Adresse.`,unavailable:`Der Identitätsanbieter ist nicht erreichbar. Versuchen Sie es gleich noch einmal.`,stale:`Diese Anmeldung ist abgelaufen oder wurde in einem anderen Tab begonnen. Bitte versuchen Sie es erneut.`,blocked:`Der Browser hat das Anmeldefenster blockiert. Erlauben Sie Pop-ups für diese Seite und versuchen Sie es erneut.`,denied:`Der Identitätsanbieter hat Sie nicht angemeldet.`,noGroup:`Ihr Konto hat keinen Zugriff auf Holdfast.`,rejected:`Die Anmeldung ist fehlgeschlagen.`,silent:`Der Server antwortet nicht. Versuchen Sie es gleich noch einmal.`,unconfirmed:`Der Server hat die Abmeldung nicht bestätigt. Melden Sie sich zur Sicherheit noch einmal an und ab.`}
,sv=_i(av,{de:async()=>({default:ov})})
,cv=e=>e&&{text:sv(e.reason),detail:e.detail}
;function lv(){let e=hl.value
;return Z(`main`,{class:`sign-in`,children:Z(`div`,{class:`methods`,children:[Z(lp,{class:`mark`}),!e&&Z(`h1`,{children:B(`signIn.title`)}),e?Z(t1,{step:e}):Z(uv,{})]})})}
function uv(){let{value:e}=L(gl())
;return M(()=>{e&&rv()
},[e]),e?Z(`p`,{role:`status`,children:sv(`finishing`)}):Z(dv,{})}
function dv(){let e=L(K.get(`methods`))
,t=L(null)
;M(()=>{t.value=cv(function(){let e=G.get(`ssoFailure`)
;return G.remove(`ssoFailure`),e}()),ls(g0).then(t=>{K.set(`methods`,t),e.value=t
},()=>e.value=null)
},[e,t]);
let n=e.value?.providers??[]
,r=fu.value
,i=r&&(r===`sign_out_unconfirmed`?sv(`unconfirmed`):p_({code:r}))
,a=Z(fv,{onForgot:async()=>{hl.value={kind:`forgot`,byEmail:!!(await g0().catch(()=>e.peek()))?.password_reset}
},isMain:n.length===0,onTrouble:e=>t.value={text:e}})
,o=e.value?.passwords===`admins`
;return Z(S,{children:[Z(`p`,{class:`trouble`,role:`alert`,children:[t.value?.text??i,t.value?.detail&&Z(`small`,{dir:`auto`,children:t.value.detail})]}),n.map(({provider:e,title:n},r)=>Z($,{primary:r===0,onClick:async()=>t.value=cv(await ev(e)),children:sv(`continue`,{title:n})},e)),n.length>0&&!o&&Z(`p`,{class:`or soft`,children:sv(`or`)}),o?Z(`details`,{children:[Z(`summary`,{class:`soft`,children:sv(`admins`)}),a]}):a]})}
function fv({isMain:e,onForgot:t,onTrouble:n}){let r=L(!1)
,i=async e=>{let t=new FormData(e)
,i=e=>String(t.get(e)??``)
;r.value=!0;
try{await gu(i(`agent`).trim(),i(`password`))
}catch(e){n(!(e instanceof U)||e.status===0?B(`signIn.silent`):p_(e.details)),r.value=!1
}}
;return Z(`form`,{id:`sign-in`,onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[Z(lg,{label:B(`signIn.name`),id:`agent`,name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0,autofocus:e}),Z(lg,{label:B(`signIn.password`),id:`password`,name:`password`,type:`password`,autocomplete:`current-password`,required:!0}),Z($,{type:`submit`,primary:e,disabled:r.value,children:B(`signIn.go`)}),Z($,{bare:!0,onClick:t,children:B(`signIn.forgot`)})]})}
var pv=4
,mv=24e4
,hv=class{constructor(e,t,n=``){this.uploads=I([]),this.limits=I(null),this.links=new Map,this.current=null,this.through=n,this.session=e,this.transport=t
}
async loadLimits(){if(this.limits.value)return;let e={token:this.transport.token(),path:{session:this.session}}
;this.limits.value=await this.transport.call(`GET /v1/sessions/{session}/files`,e).catch(()=>null)
}
add(e){this.enqueue([...e].map(e=>({id:H(),file:e,audience:`all`,sent:0})))
}
enqueue(e){this.uploads.value=[...this.uploads.value,...e.map(e=>({...this.check(e.file),...e}))],this.run()
}
check({size:e}){let t=this.limits.value?.largest??1/0
;return e>t?{error:{code:`file_too_large`,status:413,limit:t}}:{}}
cancel(e){this.current?.id===e&&this.current.request.abort(),this.uploads.value=this.uploads.value.filter(t=>t.id!==e)
}
retry(e){this.update(e,({error:e,guard:t,...n})=>({...n,id:H(),sent:0})),this.run()
}
link(e,t=!1){let n=this.links.get(e)
;if(n&&!t&&Date.now()<n.until)return n.link;let r={token:this.transport.token(),path:{session:this.session,seq:e},query:{through:this.through}}
,i=this.transport.call(`GET /v1/sessions/{session}/files/{seq}`,r).then(e=>({...e,url:new URL(e.url.slice(1),mc).href}))
;return i.catch(()=>this.links.delete(e)),this.links.set(e,{link:i,until:Date.now()+mv}),i}
remove(e){return this.transport.call(`DELETE /v1/sessions/{session}/files/{seq}`,{token:this.transport.token(),path:{session:this.session,seq:e}})}
update(e,t){this.uploads.value=this.uploads.value.map(n=>n.id===e?t(n):n)
}
async run(){let e=this.uploads.value.find(e=>!e.error)
;if(this.current||!e)return;let[{id:t,file:n},r]=[e,new AbortController]
,i=0
,a=e=>this.update(t,t=>({...t,sent:e}))
,o=e=>{if(i++>=pv&&e.status)throw e;a(0)
}
;this.current={id:t,request:r},await this.transport.upload(e,n.name||`file`,{signal:r.signal,onProgress:a,onRetry:o}).then(()=>this.cancel(t),({details:e,status:n})=>this.update(t,t=>({...t,error:{...e,status:n}}))),this.current=null,this.run()
}
}
,gv=(e,t)=>({call:gc.request,token:t,upload:({id:n,file:r,audience:i,response:a,guard:o},s,c)=>{let l=`POST /v1/sessions/{session}/${a?`response-files`:`files`}`
,u={id:n,...a?{response:a}:{audience:i,name:s},...o&&{unless_answered:!0,...o}}
;return gc.upload(l,()=>({token:t(),path:{session:e},query:u,file:r}),c)}})
,_v=class extends fc{constructor(e){super({...e,onChange:()=>this.publish()}),this.events=I([]),this.parties=I(new Map),this.outbox=I([]),this.typists=I(new Map),this.answers=I(new Map),this.originals=I(new Map),this.read=I(0),this.files=e.token?new hv(this.session,gv(this.session,e.token),e.through):null,this.outbox.value=[...this.thread.outbox]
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
publish(){un(()=>{this.parties.value=this.partyMap,this.typists.value=this.typingMap,this.read.value=this.readUpTo,this.answers.value=this.answerMap,this.events.value.length===this.eventList.length&&this.eventList.length||(this.events.value=[...this.eventList]),this.outbox.value=this.thread.outbox.map(e=>({...e}))
})
}
}
,ey=9e5
;function ty(e,{field:t,ranges:n}){let r=(e,r={})=>Object.fromEntries(Object.entries(r).map(([r,i])=>[r,`${e}.${r}`===t?es(i,n):i]))
;if(t?.startsWith(`envelope.`)&&`envelope`in e&&e.envelope){let r=t.slice(9)
,i=e.envelope[r]
,a=es([i].flat().join(`, `),n)
;return{...e,envelope:{...e.envelope,[r]:Array.isArray(i)?a.split(`, `):a}}}if(t===`cc`&&`cc`in e)return{...e,cc:es(e.cc?.join(`, `)??``,n).split(`, `)};if(e.type===`message`&&t!==`text`){let{template:t,attributes:n,...r}=e
;return r}return e.type===`action`&&e.step===`proposed`?{...e,bound:r(`bound`,e.bound)}:e.type===`joined`?{...e,party:{...e.party,nick:es(e.party.nick,n)}}:e.type===`data`?{...e,set:r(`data`,e.set)}:e.type===`created`?{...e,contact:r(`contact`,e.contact),data:r(`data`,e.data)}:e}
var ny=e=>`envelope`in e&&e.envelope?.html?{...e,envelope:{...e.envelope,html:!1,html_omitted:`redacted`}}:e
,ry=class extends _v{constructor(...e){super(...e),this.originalTimers=new Map,this.composing=I({})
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
redact(e){/^(cc$|envelope\.)/.test(e.field??``)||super.redact(e),this.eventList=this.eventList.map(t=>t.seq===e.of?ty(t,e):t),e.of>0&&(this.eventList=this.eventList.map(ny));
for(let t
 of e.field===`nick`?this.eventList:[])t.type===`joined`&&this.addParty(t.party),t.type===`notice`&&this.applyNotice(t);
this.hideOriginal(e.of)
}
showOriginal(e){let{seq:t,until:n}=e
,r=Math.min(Date.parse(n)-Date.now(),ey)
;r>0&&(clearTimeout(this.originalTimers.get(t)),this.originals.value=new Map(this.originals.value).set(t,e),this.originalTimers.set(t,setTimeout(()=>this.hideOriginal(t),r)))
}
hideOriginal(e){let t=new Map(this.originals.value)
;t.delete(e)&&(this.originals.value=t)
}
}
,iy=`erased`
,ay=6e4
,oy=5e3
,sy=/\.session\.([^.]+)\.(?:draft|out)\./
,cy=[K,new W(`sessionStorage`,K.prefix)]
,ly=new Set
,uy=0
;function dy(e){return ly.add(e),()=>void ly.delete(e)}
function fy(e){let t=t=>t.includes(`.session.${e}.`)
;for(let t
 of ly)t(e);
il(t);
for(let e
 of cy)for(let n
 of e.keys(``).filter(t))e.remove(n);
pl()
}
function py(e){fy(e),K.set(iy,e),K.remove(iy)
}
globalThis.addEventListener?.(`storage`,({key:e,newValue:t})=>{e===K.prefix+iy&&t&&fy(JSON.parse(t))
});
var my=e=>e.type===`closed`&&e.why===`asked`&&e.by===void 0
,hy=e=>e instanceof U&&e.code===`session_erased`
;async function gy(e){await J(`GET /v1/sessions/{session}`,{path:{session:e}}).catch(t=>hy(t)&&py(e))
}
function _y(){let e=e=>/(^|\.)desk\./.test(e)&&!e.includes(`desk.${q.peek()?.agent}.session.`)
,t=cy.flatMap(t=>t.keys(``).filter(n=>!e(n)&&t.get(n)))
;return new Set(t.flatMap(e=>sy.exec(e)?.[1]??[]))}
async function e2(){uy=Date.now();
for(let e
 of _y())q.peek()&&await gy(e)
}
globalThis.addEventListener?.(`focus`,()=>Date.now()-uy>=ay&&e2());
var t2={before:18e5,retry:6e4}
,n2=1e3
,r2=2**31-1
,i2=class{constructor(e,t){this.state=I(`connecting`),this.models=I(new Map),this.tokenChangesAtAttempt=0,this.resumedByServer=new Set,this.unopened=new Set,this.options=t,this.who=e,this.tokenChangesAtConnect=Y.done,this.socket=this.createSocket()
}
createSocket(){return new tc({network:gc,path:()=>`v1/agents/me/ws?watches=${this.models.value.size-this.resumedByServer.size}`,token:()=>(this.tokenChangesAtAttempt=Y.done,q.value?.token??this.who.token),onFrame:e=>this.receive(e),onConnect:()=>this.onConnect(),onDisconnect:()=>{for(let e
 of this.models.value.values())e.thread.disconnected();
this.state.value=`reconnecting`
},onEnd:()=>this.end(`token_expired`),onLost:e=>this.isStillSignedIn(e),busy:()=>[...this.models.value.values()].some(e=>e.thread.busy),pingAfterMs:n2})}
start(){this.socket.start(),this.scheduleRenewal(),e2()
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
;if(i)return i;let a=new ry({session:e,store:this.options.store,isMe:e=>e.agent===q.value?.agent,token:()=>q.peek()?.token??``,transmit:t=>void this.socket.send({...t,session:e}),reconnect:()=>this.socket.reconnect(),probe:()=>this.socket.probe(),...r})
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
;if(t&&e.refused?.code===`session_erased`)py(t);
else if(n?.receive(e))return;t&&e.event&&this.unopened.add(t),this.options.onFrame(e)
}
async isStillSignedIn(e){if(this.state.value=`reconnecting`,e%3!=0)return!0;try{await J(`GET /v1/agents/me`,{})
}catch(e){return!(e instanceof U)||e.status!==401||(this.end(e.code),!1)}return!0}
end(e){Y.pending?Y.pending.then(()=>this.state.peek()!==`ended`&&this.end(e)):Y.done===this.tokenChangesAtConnect?(this.stop(),ad(e)):(this.tokenChangesAtConnect=Y.done,this.socket.stop(),this.socket=this.createSocket(),this.start())
}
scheduleRenewal(){clearTimeout(this.renewTimer);
let e=Date.parse(q.value?.expires_at??``)
;if(Number.isNaN(e))return;let t=e-Date.now()
,n=Math.min(r2,Math.max(0,t-Math.min(t2.before,t/2)))
;this.renewTimer=setTimeout(()=>void this.renew(),n)
}
async renew(){let{value:e}=q
;if(e){try{let t=await J(`POST /v1/agents/me/token`,{body:{}})
;q.peek()===e&&id({...e,...t})
}catch(e){if(!(e instanceof U)||!e.retryable)return;await ho(t2.retry)
}this.scheduleRenewal()
}}
}
,a2=8
;function o2(e={}){let{isOpen:t=!1,side:n=`below`,gap:r=4,hasAnchorWidth:i}=e
,a=dt(null)
,o=dt(null)
,s=dt(!1)
,c=()=>{let e=a.current?.getBoundingClientRect()
;if(!e||!o.current)return;let{style:t}=o.current
;i&&(t.width=`${e.width}px`);
let{offsetWidth:s,offsetHeight:c}=o.current
,l=getComputedStyle(o.current).direction===`rtl`?e.right-s:e.left
,u=e.top-r-c
,d=e.bottom+r
,f=n===`below`?d+c<=innerHeight-a2:u<=a2
;t.left=`${Math.max(a2,Math.min(l,innerWidth-s-a2))}px`,t.top=`${f?d:Math.max(a2,u)}px`
}
;return ut(()=>{(t||s.current)&&o.current?.togglePopover(t),s.current=t,t&&c()
}),{anchor:a,box:o,place:c}}
function s2({label:e,icon:t,worded:n,form:r,id:i,class:a,lazy:o,text:s,onToggle:c,children:l}){let u=L(!1)
,d=ht()
,f=i??`menu-${d}`
,p=o2()
;return Z(S,{children:[Z(`span`,{ref:p.anchor,class:`opener`,children:Z($,{small:!0,bare:!!n,popovertarget:f,...n?{}:{iconLabel:e},title:e,class:a,children:[Z(t,{...n?{}:{size:`small`}}),n&&Z(`span`,{class:`word`,children:s??e})]})}),Z(`div`,{ref:p.box,id:f,popover:`auto`,role:`group`,"aria-label":e,class:`menu`,onBeforeToggle:({newState:e})=>u.value=e===`open`,onToggle:e=>{let t=e.currentTarget
;c?.(t.matches(`:popover-open`)),t.matches(`:popover-open`)&&(p.place(),c2(t))
},onClick:e=>{!r&&e.target.closest(`button`)&&e.currentTarget.hidePopover()
},onKeyDown:e=>{if(r||![`ArrowDown`,`ArrowUp`].includes(e.key))return;let t=[...e.currentTarget.querySelectorAll(`button`)]
;t[(t.indexOf(document.activeElement)+(e.key===`ArrowDown`?1:-1)+t.length)%t.length]?.focus(),e.preventDefault()
},children:(!o||u.value)&&l})]})}
function c2(e){e.contains(document.activeElement)||e.querySelector(`[autofocus], input, select, button`)?.focus()
}
var l2=e=>{let t=document.getElementById(e)
;t?.togglePopover()&&c2(t)
}
,u2=`system.deferred`
,d2=[`closed`,`unstaffed`,`full`,`slow`]
,f2=e=>d2.find(t=>t===e[u2])
,p2=e=>f2(e)!==void 0
;function m2(e){let t=f2(e)
;return t?B(`deferred.${t}`):null}
var h2=e=>e&&e!==`Customer`?e:``
,g2=(e,t)=>h2(e)||B(`customer.visitor`,{code:t.slice(-4).toUpperCase()})
,_2={ı:`i`,ß:`ss`,ø:`o`,ł:`l`,đ:`d`,æ:`ae`,œ:`oe`,ς:`σ`}
,e4=e=>e.normalize(`NFKD`).replace(/\p{M}/gu,``).toLowerCase().replace(/[ıßøłđæœς]/g,e=>_2[e]??e).trim()
,t4=new Map([[`ArrowDown`,1],[`ArrowUp`,-1]])
,n4=({key:e})=>t4.has(e)
,r4=e=>e.key===`Enter`&&!e.isComposing
;function i4(e){let t=L(0)
,n=L(0)
,{id:r,count:i,at:a=t,picks:o=r4,onPick:s,onDismiss:c,followsPointer:l}=e
,u=e=>Math.max(0,Math.min(e,i-1))
,d=e=>`${r}-${e}`
,f=u(a.value)
;return M(()=>void document.getElementById(d(f))?.scrollIntoView({block:`nearest`}),[f,n.value]),{active:f,activeId:i>0?d(f):void 0,moveTo(e){a.value=e,n.value+=1
},onKey(e){let t=u(a.peek())
,n=t4.get(e.key)
;if(n)a.value=(t+n+i)%Math.max(1,i);
else if(o(e))s(t,e);
else if(e.key===`Escape`&&c)c();
else return!1;return e.preventDefault(),!0},option:e=>({id:d(e),role:`option`,tabIndex:-1,"aria-selected":e===f,onPointerMove:l?()=>a.value=e:void 0,onPointerDown:e=>e.preventDefault(),onClick:()=>{a.value=e,s(e)
}})}}
var a4=50
;function o4(e,t){let n=e4(t).split(/\s+/)
,r=e.filter(({label:e,hint:t=``,value:r})=>{let i=e4(`${e} ${t} ${r}`)
;return n.every(e=>i.includes(e))})
,[i=``]=n
,a=e4(t)
,o=({label:e})=>e4(e)===a?0:1
,s=({label:e})=>+!e4(e).startsWith(i)
;return r.sort((e,t)=>o(e)-o(t)||(e.group===t.group?s(e)-s(t):0))}
var s4=(e,t)=>e.find(({value:e})=>e===t)??e.find(({value:e,label:n})=>[e,n].some(e=>e4(e)===e4(t)))
;function c4({name:e,label:t,choices:n,text:r,onText:i,hint:a,trouble:o,onChoose:s,empty:c}){let l=ht()
,u=L(!1)
,{anchor:d,box:f}=o2({isOpen:u.value,hasAnchorWidth:!0})
,p=L(!1)
,m=!p.value&&s4(n,r)!==void 0
,h=o4(n,m?``:r)
,g=h.slice(0,a4)
,_=e=>{let t=d.current?.value??r
;return t===r?g[e]:o4(n,t)[0]}
,v=e=>{e&&i(e.label),e&&s?.(e),p.value=!1,u.value=!1
}
;ut(()=>{d.current&&d.current.value!==r&&(d.current.value=r)
},[r]);
let y=i4({id:`${l}-list`,count:g.length,picks:({key:e})=>e===`Enter`&&_(0)!==void 0,onPick:(e,t)=>v(t?_(e):g[e]),onDismiss:()=>u.value=!1})
,b=e=>{u.value=e&&n.length>0,y.moveTo(Math.max(0,m?g.findIndex(({label:e})=>e===r):0))
}
;return Z(`div`,{class:`labelled choose`,children:[Z(`label`,{class:`label`,for:l,children:t}),Z(`input`,{ref:d,id:l,name:e,class:`field`,role:`combobox`,autocomplete:`off`,dir:`auto`,placeholder:a,"aria-expanded":u.value,"aria-controls":`${l}-list`,"aria-autocomplete":`list`,"aria-activedescendant":u.value?y.activeId:void 0,"aria-invalid":o?!0:void 0,"aria-describedby":o?`${l}-trouble`:void 0,onInput:({currentTarget:e})=>{p.value=!0,i(e.value),b(!0),y.moveTo(0)
},onClick:()=>{p.value=!1,b(!0)
},onBlur:()=>b(!1),onKeyDown:e=>{(u.value?!y.onKey(e):!n4(e))||(n4(e)&&!u.value&&b(!0),e.preventDefault(),e.stopPropagation())
}}),Z(`div`,{id:`${l}-list`,ref:f,popover:`manual`,role:`listbox`,"aria-label":t,class:`menu choices`,children:[g.map((e,t)=>Z(`div`,{...y.option(t),"data-value":e.value,children:[Z(`span`,{class:`cut`,dir:`auto`,children:e.label}),Z(`span`,{class:`soft small-text cut`,children:e.status||(e.hint??e.group)})]},e.value+e.group)),(g.length===0||h.length>a4)&&Z(`div`,{tabIndex:-1,class:`soft`,role:`option`,"aria-selected":`false`,"aria-disabled":`true`,children:g.length>0?B(`choose.more`):c??B(`choose.none`)})]}),o&&Z(`p`,{class:`trouble`,id:`${l}-trouble`,role:`alert`,children:o})]})}
function l4(){let e=[...new URLSearchParams(location.search)].filter(([,e])=>e!==``)
;return Object.fromEntries(e)}
var u4=I(l4())
;addEventListener(`popstate`,()=>u4.value=l4());
function d4(e,{step:t=!1}={}){let n=Object.entries({...u4.peek(),...e}).filter(([,e])=>e!==``)
,r=new URLSearchParams(n).toString()
,i=`${location.pathname}${r&&`?${r}`}`
;t?history.pushState(null,``,i):history.replaceState(null,``,i),u4.value=Object.fromEntries(n)
}
function f4(e,t=()=>d4(e,{step:!0})){let n=Object.entries({...u4.value,...e}).filter(([,e])=>e!==``)
;return{href:`?${new URLSearchParams(n)}`,onClick:e=>{e.ctrlKey||e.metaKey||e.shiftKey||(e.preventDefault(),t())
}}}
var p4=100
,m4=3e3
,h4=or(()=>{let e=new Map
;for(let{nick:t}
of X.value?.agents??[])e.set(t,(e.get(t)??0)+1);
return e})
,g4=({agent:e,nick:t})=>(h4.value.get(t)??0)>1?`${t} (${e})`:t||e
,_4=({away_until:e})=>e&&Date.parse(e)>_c.now()?B(`colleague.away`,{day:co(e)}):``
;function e3(e){let t=af(e)
;return[lf(e),t&&_4(t)].filter(Boolean).join(` · `)}
function t3(){let e=new AbortController
,t=e=>{e instanceof KeyboardEvent&&(e.key!==`Enter`||e.isComposing)||(e.preventDefault(),e.stopPropagation())
}
;for(let n
 of[`keydown`,`submit`])addEventListener(n,t,{capture:!0,signal:e.signal});
return()=>e.abort()}
function n3(e,t=``,n=!1){let r=ft(()=>I(new Map),[ii(()=>X.value?.revision).value,t,n])
,i=md.value?[...new Set(e(e=>r.value.get(e)===!0))]:[]
;M(()=>{if(i.length===0)return;let e=async e=>{if(!n&&typeof r.peek().get(e)==`boolean`)return;let i=await nf({q:e,unit:t,availability:n}).catch(()=>null)
;r.value=new Map(r.peek()).set(e,i)
}
,a=setTimeout(()=>i.map(e),p4)
,o=setInterval(()=>i.map(e),m4)
;return()=>{clearTimeout(a),clearInterval(o)
}},[JSON.stringify(i),r]);
let a=i.some(e=>e!==``&&!r.value.has(e))
;ut(()=>a?t3():void 0,[a]);
let o=i.some(e=>r.value.get(e)===null)
;return B(a?`choose.searching`:o?`choose.failed`:`choose.none`)}
function r3(e,t=!0,n=``){return M(()=>{if(!t)return;of();
let e=setInterval(()=>md.peek()||of(),m4)
;return()=>clearInterval(e)},[t]),n3(()=>t?[e.trim()]:[],n,t)}
function i3({label:e,choices:t,chosen:n,onChange:r,unit:i}){let a=L(null)
,o=n3(()=>a.value===null?[]:[a.value.trim()],i)
;return Z(`div`,{class:`colleague-field`,onFocusOut:()=>a.value=null,onKeyDownCapture:e=>e.key===`Enter`&&e.preventDefault(),children:Z(c4,{name:`colleague`,label:e,hint:B(`choose.colleague`),choices:t,empty:o,text:a.value??n,onText:e=>{a.value=e,e||r(``)
},onChoose:({value:e})=>{a.value=null,r(e)
}})})}
var a3=[30,60,120,300,600,1800]
,o3=new W(`localStorage`,`holdfast.watch.`)
,s3=I(o3.get(`limit`)??120)
,c3=or(()=>{let e=Number(u4.value.limit)
;return e>0?e:s3.value})
;function l3(e){s3.value=e,o3.set(`limit`,e)
}
function u3(e){if(!e)return{seconds:0,part:0,heat:``};let t=Math.max(0,Math.floor((s1.value-Date.parse(e))/1e3))
;return{seconds:t,part:Math.min(1,t/c3.value),heat:function(e,t){return e>=t?`hot`:e>=t*2/3?`warm`:``}(t,c3.value)}}
function d3(e,t){let n=URL.createObjectURL(new Blob([e],{type:`application/octet-stream`}))
;Object.assign(document.createElement(`a`),{href:n,download:t}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}
function f3(e,t){let n=new Intl.NumberFormat(R.peek()).format(.5).includes(`,`)?`;`:`,`
,r=e=>{let t=e.replace(/^[=+@-]/,`'$&`)
;return/[",;\r\n]/.test(t)?`"${t.replaceAll(`"`,`""`)}"`:t}
;d3(`﻿${t.map(e=>`${e.map(r).join(n)}\r
`).join(``)}`,e)
}
var p3=e=>f3(`passwords.csv`,[[`name`,`password`],...e.map(({name:e,password:t})=>[e,t])])
;function m3(e,t){if(e===null||t===null)return``;let n=Math.round(t*1e3)-Math.round(e*1e3)
;return n>100?`hot`:n>0?`warm`:``}
function h3(e){return new Set(e).size===1?e[0]??null:null}
var g3=new W(`sessionStorage`,`holdfast.unanswered.`)
;function _3(e,t){g3.clear(``),g3.set(`session.${e}.draft.question`,t.replace(/\s+/g,` `))
}
function e6(){let[e=``]=g3.keys(``)
,t=g3.get(e)??``
;return g3.clear(``),t}
function t6(e){let t=/^#?([0-9a-f]{3}|[0-9a-f]{6})$/i.exec(e.trim())?.[1]
,n=t?.match(t.length===3?/./g:/../g)
;return n?n.map(e=>Number.parseInt(e.repeat(3-e.length),16)):null}
var n6=e=>`#${e.map(e=>Math.round(e).toString(16).padStart(2,`0`)).join(``)}`
;function r6(e){let[t,n,r]=e.map(e=>{let t=e/255
;return t<=.04045?t/12.92:((t+.055)/1.055)**2.4})
;return .2126*t+.7152*n+.0722*r}
var i6=e=>r6(e)>.179?`#000`:`#fff`
,a6=`_preview`
;export{_1 as $,uu as $n,I as $r,fp as $t,g2 as A,ep as An,so as Ar,cg as At,gy as B,uf as Bn,da as Br,pm as Bt,u4 as C,gh as Cn,ho as Cr,hg as Ct,s4 as D,_f as Dn,B as Dr,ah as Dt,o4 as E,Z as En,fo as Er,lg as Et,s2 as F,ap as Fn,co as Fr,um as Ft,dy as G,gf as Gn,na as Gr,ig as Gt,py as H,cf as Hn,_i as Hr,hp as Ht,l2 as I,md as In,no as Ir,mm as It,lv as J,J as Jn,di as Jr,mh as Jt,ry as K,rp as Kn,ii as Kr,fm as Kt,o2 as L,of as Ln,ha as Lr,th as Lt,u2 as M,mf as Mn,ao as Mr,dh as Mt,m2 as N,X as Nn,io as Nr,sh as Nt,i4 as O,lf as On,to as Or,am as Ot,p2 as P,af as Pn,eo as Pr,rm as Pt,t0 as Q,du as Qn,dr as Qr,eg as Qt,i2 as R,ip as Rn,pa as Rr,hm as Rt,d4 as S,lm as Sn,H as Sr,e_ as St,c4 as T,cp as Tn,po as Tr,$ as Tt,hy as U,tp as Un,gi as Ur,lh as Ut,e2 as V,df as Vn,z as Vr,up as Vt,my as W,hf as Wn,R as Wr,ng as Wt,s0 as X,hu as Xn,un as Xr,ch as Xt,c0 as Y,ed as Yn,fn as Yr,dp as Yt,n0 as Z,_u as Zn,or as Zr,om as Zt,_4 as _,tg as _n,W as _r,u_ as _t,_3 as a,ht as ai,ag as an,ad as ar,s1 as at,r3 as b,ih as bn,es as br,i_ as bt,m3 as c,S as ci,oh as cn,ll as cr,p1 as ct,d3 as d,b as di,gp as dn,fl as dr,m_ as dt,ft as ei,nh as en,q as er,o0 as et,a3 as f,rh as fn,pl as fr,__ as ft,i3 as g,hh as gn,mc as gr,d_ as gt,u3 as h,em as hn,el as hr,l_ as ht,n6 as i,ut as ii,gm as in,ld as ir,u1 as it,h2 as j,ff as jn,lo as jr,ph as jt,e4 as k,hd as kn,ro as kr,_h as kt,f3 as l,k as li,og as ln,dl as lr,e1 as lt,l3 as m,mp as mn,_c as mr,p_ as mt,t6 as n,mt as ni,sg as nn,mu as nr,h1 as nt,e6 as o,ct as oi,_p as on,K as or,d1 as ot,c3 as p,eh as pn,rl as pr,g_ as pt,_v as q,np as qn,L as qr,dm as qt,i6 as r,dt as ri,cm as rn,gu as rr,c1 as rt,h3 as s,M as si,nm as sn,ru as sr,m1 as st,a6 as t,pt as ti,im as tn,td as tr,l1 as tt,p3 as u,pe as ui,_m as un,ul as ur,h_ as ut,g4 as v,sm as vn,U as vr,r_ as vt,f4 as w,tm as wn,V as wr,ug as wt,n3 as x,fh as xn,mo as xr,t_ as xt,e3 as y,rg as yn,ls as yr,n_ as yt,oy as z,sf as zn,ua as zr,uh as zt};