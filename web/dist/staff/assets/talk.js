import{$n as e,Br as t,Bt as n,Ct as r,D as i,Dn as a,Dt as o,En as s,Er as c,Fn as l,Gn as u,Ir as d,Kn as f,Lr as p,Mr as m,Mt as h,Nr as g,O as _,Or as v,Pr as y,Pt as b,S as x,Sr as S,St as C,Tn as ee,ar as w,bn as T,bt as E,cr as D,ct as te,dr as O,en as ne,fr as re,hr as k,ht as ie,in as ae,j as oe,jt as se,kn as ce,kr as A,ln as j,lt as M,nr as N,or as le,pr as P,qt as ue,sr as de,un as F,ut as et,vr as I,w as tt,xn as nt,xt as rt,yt as it}from"./shared.js";function at({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ot(e,{picked:t=[],values:n={}}){let r=at(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var st=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function L(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function ct(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
function lt(e){return e.key===`Enter`&&!e.shiftKey&&!e.isComposing&&e.keyCode!==229}
var ut=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,R=String.raw`\p{sc=Latin}\d`
,dt=`[${R}-]{1,63}`
,en=String.raw`[${R}][${R}._%+'-]{0,63}@(?:${dt}\.){1,8}\p{sc=Latin}{2,24}`
,tn=RegExp(`(${ut})|${en}`,`giu`)
,nn=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,rn=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${nn}`,`iu`)
,an=200
,on={")":`(`,"]":`[`,"}":`{`}
;function sn(e){let t=rn.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):on[r]&&i.pop()?.bracket!==on[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function z(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var cn=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,ln=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,un=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function dn(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(en,`gu`))?.some(e=>e!==o))return!0;let s=un(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&er(a).some(e=>typeof e!=`string`&&un(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(cn)??[]).some(e=>!ln.test(e)&&!`.${s}`.endsWith(`.${un(`https://${e}`)}`))}
function er(e){let t=[]
,n=0
;tn.lastIndex=0;
for(let r=0
;r<an;r+=1){let r=tn.exec(e)
;if(!r)break;let i=r[1]?sn(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,tn.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var B=v(null)
,tr=8
,nr
;async function rr(){for(let e=0
;e<tr&&!B.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,u).href
;try{B.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}nr=void 0
}
function ir(){return B.peek()?Promise.resolve():nr??=rr()}
function V({href:e,dir:t,children:n}){return j(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function H({text:e}){let t=A(()=>er(e),[e])
;return j(p,{children:t.map((e,t)=>typeof e==`string`?e:j(V,{href:e.href,dir:`ltr`,children:e.text},t))})}
function ar(e,n=!1){if(typeof e==`string`)return n?e:j(H,{text:e});let{tag:r,children:i,value:a}=e
,o=r===`a`&&!n?z(e.href??``):null
;if(r===`hr`)return j(`hr`,{});if(o&&dn(U(e),o)){let t=j(V,{href:o,dir:`ltr`,children:o.replace(/^mailto:/,``)})
;return[U(e),` (`,t,`)`]}let s=i.map(e=>ar(e,n||o!==null))
;return o?j(V,{href:o,children:s}):r===`a`?n||!e.href||e.href===U(e)?s:[s,` (${e.href})`]:t(r,r===`code`||r===`pre`?{dir:`ltr`}:{value:a},s)}
function or({text:e,markdown:t}){let n=t?B.value?.parse:void 0
,r=A(()=>n?.(e)?.map(e=>ar(e))??j(H,{text:e}),[e,n])
;return j(`div`,{class:`text`,dir:`auto`,children:r})}
var U=e=>typeof e==`string`?e:e.children.map(U).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,sr=e=>B.value?.parse(e)?.map(U).join(``).trim()??e
,cr=(e,t)=>B.value?.toMarkup?.(e,t)??e
;function lr({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=ct(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>j(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&j(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?j(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&G(()=>n({picked:t}))(e)
},children:[c(e=>j(`label`,{class:`reply`,children:[j(`input`,{type:`checkbox`,name:`picked`,value:e.id}),j(ur,{item:e})]},e.id)),j(M,{type:`submit`,primary:!0,children:o||k(`write.send`)})]}):j(`div`,{class:`rich`,children:c(e=>j(`button`,{type:`button`,class:`reply`,onClick:G(()=>n({picked:[e.id??``]})),children:[j(ur,{item:e}),j(ue,{mirror:!0})]},e.id))}):j(p,{children:c(e=>j(W,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var ur=({item:{title:e,text:t}})=>j(`span`,{class:`grow`,dir:`auto`,children:[j(`b`,{children:e}),t&&j(`span`,{class:`soft`,children:t})]})
;function W({item:e,isPicked:t}){return j(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&j(it,{size:`small`}),e.title]})}
var G=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function dr({content:e,pictures:t}){return j(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>j(`div`,{class:`slide`,children:[t&&j(ri,{url:i??(e.type===`media`?a:void 0)}),a?j(ni,{url:a,title:n||ti(a)}):j(ei,{title:n,file:o}),r&&j(`span`,{class:`soft`,dir:`auto`,children:j(H,{text:r})})]},s))})}
var ei=({title:e,file:t})=>j(`span`,{class:`row`,"data-file":t,children:[j(h,{}),j(`b`,{dir:`auto`,children:e})]})
,ti=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function ni({url:e,title:t}){return/^https:\/\//i.test(e)?j(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[j(b,{size:`small`}),j(`span`,{class:`grow`,dir:`auto`,children:t}),j(ue,{mirror:!0})]}):j(`span`,{dir:`auto`,children:t})}
function ri({url:e}){return!e||!/^https:\/\//i.test(e)?null:j(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ii={email:`email`,phone:`tel`,date:`date`}
,ai={email:`email`,phone:`tel`}
,oi=({at:e=``,minutes:t})=>t?`${O(e)} – ${O(Date.parse(e)+t*6e4)}`:O(e)
,si={quick_replies:lr,list:lr,time:function({content:e,given:t,pick:n}){return j(`div`,{class:`rich`,children:ct(e.items,({at:e=``})=>w(e)).map(([e,r])=>j(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[j(`b`,{class:`section`,children:e}),r.map(e=>n?j(`button`,{type:`button`,class:`reply`,title:D(e.at??``),onClick:G(()=>n({picked:[e.id??``]})),children:oi(e)},e.id):j(W,{item:{title:oi(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return j(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>j(`li`,{class:`slide`,children:[r&&j(ri,{url:a}),j(`b`,{dir:`auto`,children:e}),i&&j(`span`,{class:`soft`,dir:`auto`,children:j(H,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?j(ni,{url:i,title:r},r):n?j(`button`,{type:`button`,class:`reply`,onClick:G(()=>n({picked:[e]})),children:r},e):j(W,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?j(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&G(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>j(et,{name:e,label:t,hint:n??(i?void 0:k(`form.optional`)),required:i,type:ii[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ai[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:k(`form.choose`)},e)),j(M,{type:`submit`,primary:!0,children:i||k(`write.send`)})]}):j(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>j(`div`,{children:[j(`dt`,{dir:`auto`,children:n}),j(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:dr,media:dr}
;function K({content:e,given:t,pick:n,pictures:r=!1}){let i=si[e.type]
;return i?j(i,{content:e,given:t,pick:n,pictures:r}):null}
function ci({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return j(K,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:j(K,{content:r,given:o,pick:s?void 0:e=>n(ot(r,e),{to:i,...e}),pictures:!0})}
var li={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function q(e){return I(e?.nick||k(`talk.someone`))}
var ui=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:k(e,{name:q(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return k(`talk.retracted`);case`closed`:return k(li[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?k(`talk.renamed`,{name:I(e.nick)}):e.kind===`file`?k(`talk.file`,{name:q(t.party(e.by)),file:I(e.name)}):(e.kind,null);default:return e.type,null}}
,di=1e3
,ea=5e3
,ta=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),ea),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+di-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,na=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ra(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=m(null)
,l=m(r)
;l.current=r;
let u=A(()=>new ta((e,t)=>l.current?.(e,t)),[])
,f=t.value
;g(()=>{let{current:e}=c
;e&&(e.value!==f&&(e.value=f),na||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f]),d(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let p=()=>{let e=c.current?.value.trimEnd()??``
;e.trim()&&(t.value=``,u.stop(),n(e),c.current?.focus())
}
;return j(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),p()
},children:[a,j(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??k(`write.label`),placeholder:e.hint??k(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&lt(e)&&(e.preventDefault(),p())
}}),o??j(M,{type:`submit`,primary:!0,iconLabel:k(`write.send`),icon:ae,class:`send`})]})}
function ia(e){return e.type===`message`?J(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var aa={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,oa=({kind:e})=>aa[e]??!0
;function J({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function sa({model:e,audience:t=`all`,low:n=!1,guard:r}){let{files:i}=e
,a=m(null)
,o=!!i?.limits.value?.allowed
,s=m(void 0)
,c=m(void 0)
;return c.current=e=>i?.add(e,t,r?.()),d(()=>void i?.loadLimits(),[i]),d(()=>{let e=a.current?.closest(`section`)
;if(i&&e&&o)return la(e,e=>c.current?.(e))},[i,o]),!i||!o?null:j(p,{children:[j(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:i.limits.value?.types.join(`,`),onClick:()=>s.current=r?.(),onChange:({currentTarget:e})=>{i.add(e.files??[],t,s.current),e.value=``
}}),j(M,{bare:!0,small:n,class:`attach`,iconLabel:k(`file.send`),icon:rt,onClick:()=>a.current?.click()})]})}
var ca=e=>[...e?.files??[]]
;function la(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=ca(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t(n))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=ca(e.dataTransfer)
;n.length&&(e.preventDefault(),t(n))
}),()=>{i(!1),n.abort()
}}
var ua=[410,413,415,422]
;function da({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?j(`div`,{class:`pending files`,role:`group`,"aria-label":k(`file.pending`),children:n.uploads.value.map(n=>j(eo,{upload:n,model:e,explain:t},n.id))}):null}
function eo({upload:{id:e,file:t,sent:n,audience:i,error:a},model:o,explain:s=re}){let c=I(t.name)
,l=()=>o.files?.cancel(e)
;return j(`div`,{class:`message mine last ${a?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[j(`div`,{class:`what file`,children:[j(h,{size:`large`}),j(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!a&&j(M,{bare:!0,small:!0,class:`drop`,iconLabel:k(`file.cancel`,{file:c}),icon:r,onClick:l}),!a&&j(`progress`,{max:t.size||1,value:n,"aria-label":k(`file.progress`,{file:c})})]}),a?j(`div`,{class:`why`,role:`alert`,children:[j(`p`,{children:s(a)}),!ua.includes(a.status??0)&&j(M,{onClick:()=>o.files?.retry(e),children:k(`file.again`)}),j(M,{bare:!0,onClick:l,children:k(`talk.throwAway`)})]}):j(`span`,{class:`at`,children:t.size>0&&k(`file.sent`,{sent:P(n),all:P(t.size)})})]})}
function to({model:e,onEdit:t,explain:n=re,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return j(`div`,{class:`pending`,id:a,role:`group`,"aria-label":k(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return j(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[j(`div`,{class:`what`,...s?{tabIndex:0}:{},children:j(`p`,{class:`text`,dir:`auto`,children:j(H,{text:a.frame.content?L(o,a.frame.content):o})})}),s?j(no,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):j(`span`,{class:`at state`,children:[j(C,{size:`small`}),k(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function no({entry:e,reason:t,model:n,onEdit:r}){return j(`div`,{class:`why`,role:`alert`,children:[j(`p`,{children:t}),e.frame.text!==void 0&&j(M,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:k(`talk.takeBack`)}),j(M,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:k(`talk.throwAway`)})]})}
function ro({model:e}){return j(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return j(`div`,{class:`message theirs last`,children:[j(te,{name:r?.nick??``,highlighted:r?.role!==`customer`}),j(`div`,{class:`what`,children:[j(`span`,{class:`unseen`,children:k(`talk.typing`,{name:q(r)})}),n?j(`span`,{class:`preview`,dir:`auto`,children:n}):j(`span`,{class:`dots`,"aria-hidden":`true`,children:[j(`i`,{}),j(`i`,{}),j(`i`,{})]})]})]},t)})})}
function io({label:e,by:t,model:n}){return e?j(`p`,{class:`author`,children:e}):j(`span`,{class:`unseen`,children:[n.isMine(t)?k(`talk.you`):q(n.parties.value.get(t??0)),`: `]})}
var ao=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function oo({text:e}){let t=e=>j(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>j(`td`,{children:j(H,{text:e})},t))})
;return j(`div`,{class:`text`,dir:`auto`,children:e.split(ao).map((e,n)=>n%2==1&&/\S\t/.test(e)?j(`table`,{children:j(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):j(H,{text:e},n))})}
function so({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,o=e.by===void 0||a!==void 0&&a!==`customer`
,s=e.type===`message`&&e.email
,c=i?i.text:r||(s?`…`:``)
;return j(p,{children:[s&&!o?j(oo,{text:c}):j(or,{text:c,markdown:o}),i&&j(`p`,{class:`original`,children:n(i.until)})]})}
var co=({at:e})=>j(`time`,{dateTime:e,title:D(e),children:O(e)})
;function lo({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return j(es,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&j(ci,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
,p=s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`
;return j(`div`,{class:`message ${p} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?j(te,{name:l?.nick??``,highlighted:!f,...f?{icon:ie}:{}}):j(`span`,{class:`face none`})),j(`div`,{class:`what`,children:[j(io,{label:i,by:o.by,model:t}),j(so,{event:o,model:t,original:a,shown:u?L(o.text,u):J(o)}),!n&&d]}),n&&d,j(`span`,{class:`at`,children:[s&&j(uo,{seq:o.seq,model:t}),j(co,{at:o.at})]})]})}
function uo({seq:e,model:t}){let n=t.read.value>=e
;return j(p,{children:[j(n?E:it,{size:`small`}),j(`span`,{class:`mark`,children:k(n?`talk.read`:`talk.sent`)})]})}
function es({event:e,to:t,...n}){return j(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[j(se,{}),j(`div`,{class:`what`,children:[j(`b`,{children:t}),j(so,{event:e,...n})]}),j(`span`,{class:`at`,children:j(co,{at:e.at})})]})}
function ts({event:e,model:t}){let{url:n}=e
;return j(`p`,{class:`event`,"data-seq":e.seq,children:[k(`talk.shared`,{name:t.isMine(e.by)?k(`talk.you`):q(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?j(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):j(`span`,{dir:`auto`,children:n})]})}
var ns=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function rs({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:s}){let{name:c,bytes:l,mime:u,seq:d,by:f,at:p}=e
,m=t.isMine(f)
,g=S(!1)
,_=()=>t.files?.link(d,!0).then(({url:e})=>{g.value=!1,location.assign(`${e}?download=1`)
},()=>g.value=!0)
,v=ns.includes(u)&&!!t.files&&!g.value
;return j(`div`,{class:`message shared last ${r?`whisper`:m?`mine`:`theirs ${t.party(f)?.role??``}`}`,"data-seq":d,"data-id":e.id,children:[r&&j(se,{}),!r&&!m&&j(te,{name:t.party(f)?.nick??``,highlighted:!0}),j(`div`,{class:`what ${v&&!n?`picture`:`file`}`,children:[r?j(`b`,{children:r}):j(io,{label:i,by:f,model:t}),n?j(`p`,{class:`soft`,children:k(`file.gone`,{file:I(c)})}):v?j(is,{seq:d,name:c,model:t,onError:()=>g.value=!0}):j(`button`,{type:`button`,class:`open`,onClick:_,disabled:!t.files,children:[j(h,{size:`large`}),j(`span`,{class:`cut`,dir:`auto`,children:c}),j(`span`,{class:`soft`,children:P(l)}),t.files&&j(o,{}),t.files&&j(`span`,{class:`unseen`,children:k(`file.save`)})]}),s,g.value&&!n&&j(`p`,{class:`trouble`,children:k(`file.trouble`)})]}),j(`span`,{class:`at`,children:[m&&!r&&!n&&j(uo,{seq:d,model:t}),j(`time`,{dateTime:p,title:D(p),children:O(p)}),!n&&t.files?.through===``&&(m||a)&&j(as,{seq:d,name:c,model:t})]})]})}
function is({seq:e,name:t,model:n,onError:r}){let i=S(``)
,a=S(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;d(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return j(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":k(`file.open`,{file:I(t)}),children:j(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function as({seq:e,name:t,model:r}){let i=S(!1)
,a=()=>i.value=!1
;return j(p,{children:[j(M,{bare:!0,small:!0,iconLabel:k(`file.options`,{file:I(t)}),icon:n,"aria-expanded":i.value,onClick:()=>i.value=!i.value}),i.value&&j(M,{small:!0,class:`delete`,onClick:()=>r.files?.remove(e).catch(a),children:k(`file.sure`)})]})}
var Y=v(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(Y.value).getDate()&&(Y.value=Date.now())
},3e4);
function os({at:e}){return j(`p`,{class:`day`,children:w(e,Y.value)})}
var X=e=>`e${e.seq}`
;function ss(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=cs(s,t,n,a)
;e&&(o&&de(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),ls(i.at(-1),e),i.push(e),o=s)
}return i}
function cs(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&e.here)return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function ls(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,us=80
;function ds({model:e,events:t=e.events,Row:n=ec,fold:r=e=>e,describe:i=ui,whisper:a,author:o,original:s,customer:l,unread:u,pinned:f=0,id:p,children:h}){let _=m(null)
,v=m(!0)
,y=m(0)
,b=m(0)
,x=S(Z)
,C=A(()=>c(()=>(e.parties.value,r(ss(t.value,{model:e,describe:t=>i(t,e),unread:u})))),[e,t,i,u])
,ee=A(()=>c(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,w=C.value.slice(-x.value-f)
,T=w.length<C.value.length
,E=()=>{let{current:e}=_
;e&&v.current&&!f&&(e.scrollTop=e.scrollHeight)
}
,D=()=>{let{current:e}=_
;e&&T&&(b.current=e.scrollHeight-e.scrollTop,x.value+=Z)
}
;return g(()=>{_.current&&b.current&&(_.current.scrollTop=_.current.scrollHeight-b.current),b.current=0
},[x.value]),g(()=>{ee&&(v.current=!0)
},[ee]),g(E),g(()=>void ir(),[]),d(()=>{let{current:e}=_
;if(!e)return;let t=new ResizeObserver(E)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[f]),j(`section`,{class:`roll`,ref:_,onScroll:()=>{let{current:e}=_
;if(!e)return;let t=e.scrollTop<y.current
;y.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<us
;v.current=n||v.current&&!t,e.scrollTop<us?D():v.current&&x.value>Z&&(x.value=Z)
},tabIndex:0,role:`group`,"aria-label":k(`talk.messages`),children:j(`div`,{class:o?`flow authored`:`flow`,children:[T&&j(`button`,{type:`button`,class:`button bare earlier`,onClick:D,children:k(`talk.earlier`)}),j(`div`,{class:`log`,id:p,role:`log`,"aria-label":k(`talk.messages`),"aria-relevant":`additions`,children:w.map(t=>j(n,{row:t,model:e,whisper:a,author:o,original:s,customer:l},t.key))}),h]})})}
function ec({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return j(os,{at:e.at});case`new`:return j(`p`,{class:`fresh`,children:k(`talk.new`)});case`line`:return j(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return j(ts,{event:e.event,model:t});case`file`:return j(rs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return j(lo,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var tc=(e,t)=>{switch(e.type){case`queued`:return N(`event.queued`,{queue:e.queue});case`offered`:return N(`event.offered`,{agent:e.agent});case`assigned`:return N(`event.assigned`,{agent:e.agent});case`concluded`:return N(`event.concluded`,{agent:e.agent});case`transferred`:return N(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return N(`event.disposition`,{code:e.code});case`data`:return N(`event.data`,{data:rc(e.set)});case`idle_alert`:return N(`event.idle`);case`stopped`:return N(`event.stopped`);default:return e.type,ui(e,t)}}
;function nc(t){let n=e(t.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return t.startsWith(`customer.`)?N(`event.customerData`,{name:I(n)}):n}
var rc=(e={})=>Object.entries(e).map(([e,t])=>`${nc(e)} = ${I(String(t))}`).join(`, `)
,ic=e=>N(`talk.original`,{time:O(e)})
;function ac(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?I(e.by_staff?F(r):r):q(n)
;return e.type===`note`?n||r?N(`event.toColleagues`,{name:i}):N(`event.note`):typeof e.audience==`object`?N(`event.toOne`,{name:i,only:q(t.party(e.audience.only))}):e.audience===`staff`?N(`event.toColleagues`,{name:i}):e.audience===`supervisors`?N(`event.toSupervisors`,{name:i}):null}
function oc(e,t){switch(e.type){case`identified`:return tl(e,t);case`consult_requested`:{let n=lc(e,t)
,r=N(`event.invited.${e.mode}`,{from:n,to:cc(e.target)})
;return e.note?`${r}: ${I(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return uc(e,t)?.mode===`consult`?N(`event.consultBegan`,{name:F(e.agent)}):null;case`consult_ended`:return rl(e,t);case`parked`:{let t=N(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:le(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${a(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:N(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?N(`event.assigned`,{agent:F(e.assignee)}):N(`event.inInbox`);case`seen`:return null;case`tags_changed`:{let t=[...e.added.map(e=>`+${s(e)}`),...e.removed.map(e=>`−${s(e)}`)]
;return N(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`reply_deadline_missed`:return N(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?N(`event.followedUp`):N(`event.followUpDismissed`,{name:lc(e,t)});default:return e.type,sc(e,t)}}
function sc(e,t){if(e.type===`assigned`&&e.via)return N(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:F(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&dc(e,t))||e.type===`joined`&&el(e.party,t)||e.type===`left`&&el(t.party(e.party),t))return null}
var cc=e=>I(`agent`in e?F(e.agent):T(e.queue))
;function lc({by:e,by_staff:t,by_integration:n},r){return I(r.party(e)?.nick||(t?F(t):n)||N(`role.system`))}
function Q(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var uc=({consult:e},t)=>Q(t,`consult_requested`,({seq:t})=>t===e)
,dc=({seq:e},t)=>Q(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,el=(e,t)=>e?.audience===`staff`&&Q(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function tl(e,t){let n=Q(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:N(`event.relinked`):N(e.verified?`event.identifiedVerified`:`event.identified`)}
var nl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function rl(e,t){let n=uc(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=Q(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?N(`event.consultEnded`,{name:F(r.agent)}):null:N(nl[e.why]??`event.invitationCancelled`,{name:cc(n.target)})}
var il=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function al(e,t){switch(e.type){case`queued`:return{...e,queue:T(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:F(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:ee(n.step,il(t))}}:{...e,to:`agent`in n?{agent:F(n.agent)}:{queue:T(n.queue)}}}case`disposition`:return{...e,code:nt(e.code)};default:return e}}
var ol=[`offered`,`assigned`]
,sl=(e,t)=>{let n=oc(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?tt(e.set):e.type===`data`&&e.set?.[`system.knowledge`]||ol.includes(e.type)?null:tc(al(e,t),t):n}
;function cl({by:e,by_staff:t,by_integration:n},r){let a=r.parties.value.get(e??0)
,o=a?.role??(t?`agent`:n?`integration`:`flow`)
,s=a?.nick||(t?F(t):n)
;return[o!==`flow`&&(o!==`customer`||i(s))&&s&&I(s),N(`role.${o}`)].filter(Boolean).join(` · `)}
async function ll(e,t=``){return(await ce(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var ul=(e,t)=>new oe({session:e,store:new f(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===l.peek()?.agent,token:()=>l.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function dl(e,t=``){let n=await ll(e,t)
,r=ul(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var eu=50
;function $(e,t){let n=x(t).split(/\s+/)
,r=e.filter(({label:e,hint:t=``,value:r})=>{let i=x(`${e} ${t} ${r}`)
;return n.every(e=>i.includes(e))})
,[i=``]=n
,a=x(t)
,o=({label:e})=>x(e)===a?0:1
,s=({label:e})=>+!x(e).startsWith(i)
;return r.sort((e,t)=>o(e)-o(t)||(e.group===t.group?s(e)-s(t):0))}
var tu=(e,t)=>e.find(({value:e})=>e===t)??e.find(({value:e,label:n})=>[e,n].some(e=>x(e)===x(t)))
;function nu({name:e,label:t,choices:n,text:r,onText:i,hint:a,trouble:o}){let s=y()
,c=m(null)
,l=m(null)
,u=S(!1)
,d=S(0)
,f=S(!1)
,p=!f.value&&tu(n,r)!==void 0
,h=$(n,p?``:r).slice(0,eu)
,_=e=>{u.value=e&&n.length>0,d.value=Math.max(0,p?h.findIndex(({label:e})=>e===r):0)
}
,v=e=>e===r?h[d.value]:$(n,e)[0]
,b=e=>{e&&i(e.label),f.value=!1,u.value=!1
}
;return g(()=>{c.current&&c.current.value!==r&&(c.current.value=r)
},[r]),g(()=>{let{current:e}=l
,{current:t}=c
;if(!e||!t||(e.togglePopover(u.value),!u.value))return;let n=t.getBoundingClientRect()
,r=n.bottom+e.offsetHeight+8<innerHeight
;Object.assign(e.style,{left:`${n.left}px`,width:`${n.width}px`,top:`${r?n.bottom+4:Math.max(8,n.top-e.offsetHeight-4)}px`}),e.querySelector(`[aria-selected="true"]`)?.scrollIntoView({block:`nearest`})
}),j(`div`,{class:`labelled choose`,children:[j(`label`,{class:`label`,for:s,children:t}),j(`input`,{ref:c,id:s,name:e,class:`field`,role:`combobox`,autocomplete:`off`,dir:`auto`,placeholder:a,"aria-expanded":u.value,"aria-controls":`${s}-list`,"aria-autocomplete":`list`,"aria-activedescendant":u.value&&h[d.value]?`${s}-${d.value}`:void 0,"aria-invalid":o?!0:void 0,"aria-describedby":o?`${s}-trouble`:void 0,onInput:({currentTarget:e})=>{f.value=!0,i(e.value),_(!0),d.value=0
},onClick:()=>{f.value=!1,_(!0)
},onBlur:()=>_(!1),onKeyDown:e=>{let t={ArrowDown:1,ArrowUp:-1}[e.key]
;if(t)u.value?d.value=(d.value+t+h.length)%Math.max(1,h.length):_(!0);
else if(e.key===`Enter`&&u.value&&v(e.currentTarget.value))b(v(e.currentTarget.value));
else if(e.key===`Escape`&&u.value)u.value=!1;
else return;e.preventDefault(),e.stopPropagation()
}}),j(`div`,{id:`${s}-list`,ref:l,popover:`manual`,role:`listbox`,"aria-label":t,class:`menu choices`,children:[h.map((e,t)=>j(`div`,{id:`${s}-${t}`,role:`option`,tabIndex:-1,"aria-selected":t===d.value,"data-value":e.value,onPointerDown:e=>e.preventDefault(),onClick:()=>b(e),children:[j(`span`,{class:`cut`,dir:`auto`,children:e.label}),j(`span`,{class:`soft small-text cut`,children:e.status||(e.hint??e.group)})]},e.value+e.group)),h.length===0&&j(`div`,{tabIndex:-1,class:`soft`,role:`option`,"aria-selected":`false`,"aria-disabled":`true`,children:N(`choose.none`)})]}),o&&j(`p`,{class:`trouble`,id:`${s}-trouble`,role:`alert`,children:o})]})}
var ru=12
;function iu({label:e,addLabel:t,tags:n,available:i,onChange:a,id:o}){let c=S(``)
,l=i.filter(e=>!n.includes(e)).map(e=>({value:e,label:s(e)}))
,u=a&&l.length>0
;if(n.length===0&&!u)return null;let d=$(l,c.value).slice(0,ru)
,f=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),c.value=``,a?.({add:[e]}))
}
;return j(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>j(`span`,{class:`chip`,children:[s(e),a&&j(`button`,{type:`button`,"aria-label":N(`tags.remove`,{tag:s(e)}),onClick:()=>a({remove:[e]}),children:j(r,{size:`small`})})]},e)),u&&j(_,{...o?{id:o}:{},label:t,icon:ne,worded:!0,children:[j(`input`,{class:`field`,"aria-label":N(`tags.find`),placeholder:N(`tags.find`),value:c.value,onInput:({currentTarget:e})=>c.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),f($(l,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),d.map(({value:e,label:t})=>j(M,{bare:!0,small:!0,onClick:({currentTarget:t})=>f(e,t),children:t},e)),d.length===0&&j(`p`,{class:`soft`,children:N(`choose.none`)})]})]})}
export{ir as A,oa as C,H as D,K as E,lt as M,L as N,or as O,st as P,J as S,q as T,ro as _,ll as a,sa as b,cl as c,nc as d,ic as f,rs as g,ec as h,tu as i,sr as j,cr as k,sl as l,ds as m,nu as n,dl as o,ac as p,$ as r,ul as s,iu as t,cc as u,to as v,ra as w,ia as x,da as y};