const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./parts-NewTag.js`,`./shared.js`,`./shared.css`]))=>i.map(i=>d[i])
;import{Ar as f,At as et,Br as L,Bt as tn,C as i,Cr as a,D as o,Er as s,Ir as c,It as l,Jn as u,Kn as d,Kr as e,Ln as p,Mt as m,Nn as h,Nr as g,On as _,Ot as v,Pr as y,R,Rn as x,Tr as ee,Ut as S,Vn as C,Vt as w,Wr as te,Xr as T,Xt as ne,Zr as E,_r as re,_t as D,bn as ie,br as O,ei as k,ii,jr as A,jt as oe,kr as j,kt as se,lr,mn as le,qn as ue,qr as M,rn,ti as N,tt as t,un,ur,vt as P,w as rt,wr as it,wt as at,xn as F,yn as I,yt as ot,zn as st}from"./shared.js";import{i as ct}from"./macros.js";function lt({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ut(e,{picked:t=[],values:n={}}){let r=lt(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var n=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function b(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function dt(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
function en(e){return e.key===`Enter`&&!e.shiftKey&&!e.isComposing&&e.keyCode!==229}
var r=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,z=String.raw`\p{sc=Latin}\d`
,nn=`[${z}-]{1,63}`
,de=String.raw`[${z}][${z}._%+'-]{0,63}@(?:${nn}\.){1,8}\p{sc=Latin}{2,24}`
,B=RegExp(`(${r})|${de}`,`giu`)
,an=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,on=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${an}`,`iu`)
,sn=200
,cn={")":`(`,"]":`[`,"}":`{`}
;function ln(e){let t=on.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):cn[r]&&i.pop()?.bracket!==cn[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function V(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var tt=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,dn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,H=e=>new URL(V(e)??`about:blank`).hostname.replace(/^www\./,``)
;function er(e){let t=[]
,n=0
;B.lastIndex=0;
for(let r=0
;r<sn;r+=1){let r=B.exec(e)
;if(!r)break;let i=r[1]?ln(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:V(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,B.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var U=e(null)
,tr=8
,nr
;async function rr(){for(let e=0
;e<tr&&!U.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,lr).href
;try{U.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}nr=void 0
}
function ir(){return U.peek()?Promise.resolve():nr??=rr()}
function ar({href:e,dir:t,children:n}){return I(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function W({text:e}){let t=M(()=>er(e),[e])
;return I(N,{children:t.map((e,t)=>typeof e==`string`?e:I(ar,{href:e.href,dir:`ltr`,children:e.text},t))})}
function or(e,t=!1){if(typeof e==`string`)return t?e:I(W,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?V(e.href??``):null
;if(n===`hr`)return I(`hr`,{});if(a&&function(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(de,`gu`))?.some(e=>e!==o))return!0;let s=H(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&er(a).some(e=>typeof e!=`string`&&H(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(tt)??[]).some(e=>!dn.test(e)&&!`.${s}`.endsWith(`.${H(`https://${e}`)}`))}(K(e),a)){let t=I(ar,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[K(e),` (`,t,`)`]}let o=r.map(e=>or(e,t||a!==null))
;return a?I(ar,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===K(e)?o:[o,` (${e.href})`]:ii(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function G({text:e,markdown:t}){let n=t?U.value?.parse:void 0
,r=M(()=>n?.(e)?.map(e=>or(e))??I(W,{text:e}),[e,n])
;return I(`div`,{class:`text`,dir:`auto`,children:r})}
var K=e=>typeof e==`string`?e:e.children.map(K).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,sr=e=>U.value?.parse(e)?.map(K).join(``).trim()??e
,cr=(e,t)=>U.value?.toMarkup(e,t)??e
;function ce({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=dt(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>I(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&I(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?I(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&q(()=>n({picked:t}))(e)
},children:[c(e=>I(`label`,{class:`reply`,children:[I(`input`,{type:`checkbox`,name:`picked`,value:e.id}),I(nt,{item:e})]},e.id)),I(P,{type:`submit`,primary:!0,children:o||g(`write.send`)})]}):I(`div`,{class:`rich`,children:c(e=>I(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e.id??``]})),children:[I(nt,{item:e}),I(rn,{mirror:!0})]},e.id))}):I(N,{children:c(e=>I(dr,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var nt=({item:{title:e,text:t}})=>I(`span`,{class:`grow`,dir:`auto`,children:[I(`b`,{children:e}),t&&I(`span`,{class:`soft`,children:t})]})
;function dr({item:e,isPicked:t}){return I(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&I(v,{size:`small`}),e.title]})}
var q=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ei({content:e,pictures:t}){return I(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>I(`div`,{class:`slide`,children:[t&&I(ae,{url:i??(e.type===`media`?a:void 0)}),a?I(ri,{url:a,title:n||ni(a)}):I(ti,{title:n,file:o}),r&&I(`span`,{class:`soft`,dir:`auto`,children:I(W,{text:r})})]},s))})}
var ti=({title:e,file:t})=>I(`span`,{class:`row`,"data-file":t,children:[I(w,{}),I(`b`,{dir:`auto`,children:e})]})
,ni=e=>{let t=V(e)
;return t?new URL(t).host:e}
;function ri({url:e,title:t}){return/^https:\/\//i.test(e)?I(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[I(S,{size:`small`}),I(`span`,{class:`grow`,dir:`auto`,children:t}),I(rn,{mirror:!0})]}):I(`span`,{dir:`auto`,children:t})}
function ae({url:e}){return!e||!/^https:\/\//i.test(e)?null:I(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ai={email:`email`,phone:`tel`,date:`date`}
,oi={email:`email`,phone:`tel`}
,si=({at:e=``,minutes:t})=>t?`${j(e)} – ${j(Date.parse(e)+t*6e4)}`:j(e)
,ci={quick_replies:ce,list:ce,time:function({content:e,given:t,pick:n}){return I(`div`,{class:`rich`,children:dt(e.items,({at:e=``})=>a(e)).map(([e,r])=>I(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[I(`b`,{class:`section`,children:e}),r.map(e=>n?I(`button`,{type:`button`,class:`reply`,title:s(e.at??``),onClick:q(()=>n({picked:[e.id??``]})),children:si(e)},e.id):I(dr,{item:{title:si(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return I(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>I(`li`,{class:`slide`,children:[r&&I(ae,{url:a}),I(`b`,{dir:`auto`,children:e}),i&&I(`span`,{class:`soft`,dir:`auto`,children:I(W,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?I(ri,{url:i,title:r},r):n?I(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e]})),children:r},e):I(dr,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?I(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&q(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>I(ot,{name:e,label:t,hint:n??(i?void 0:g(`form.optional`)),required:i,type:ai[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:oi[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:g(`form.choose`)},e)),I(P,{type:`submit`,primary:!0,children:i||g(`write.send`)})]}):I(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>I(`div`,{children:[I(`dt`,{dir:`auto`,children:n}),I(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ei,media:ei}
;function li({content:e,given:t,pick:n,pictures:r=!1}){let i=ci[e.type]
;return i?I(i,{content:e,given:t,pick:n,pictures:r}):null}
function ui({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return I(li,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:I(li,{content:r,given:o,pick:s?void 0:e=>n(ut(r,e),{to:i,...e}),pictures:!0})}
var di={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function J(e){return c(e?.nick||g(`talk.someone`))}
var ea=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:g(e,{name:J(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return g(`talk.retracted`);case`closed`:return g(di[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?g(`talk.renamed`,{name:c(e.nick)}):e.kind===`file`?g(`talk.file`,{name:J(t.party(e.by)),file:c(e.name)}):(e.kind,null);default:return e.type,null}}
,ta=1e3
,na=5e3
,ra=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),na),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+ta-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,ia=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function aa(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=T(null)
,l=T(r)
;l.current=r;
let u=M(()=>new ra((e,t)=>l.current?.(e,t)),[])
,d=t.value
;E(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),ia||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d,!e.box]),k(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let r=(c.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),u.stop(),n(r),c.current?.focus())
}
,p=e=>{!i?.(e)&&en(e)&&(e.preventDefault(),f())
}
;return I(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,e.box?.(p,e=>u.typed(e))??I(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??g(`write.label`),placeholder:e.hint??g(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:p}),o??I(P,{type:`submit`,primary:!0,iconLabel:g(`write.send`),icon:le,class:`send`})]})}
function oa(e){return e.type===`message`?la(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var sa={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ca=({kind:e})=>sa[e]??!0
;function la({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var Y=({at:e,sent_at:t})=>t&&t<e?t:e
;function ua({model:e,small:t=!1,onFiles:n}){let r=e?.files
,i=T(null)
,a=!e||!!r?.limits.value?.allowed
,o=T(n)
;return o.current=n,k(()=>void r?.loadLimits(),[r]),k(()=>{let e=i.current?.closest(`section, dialog`)
;return e?function(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=da(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=da(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}(e,o):void 0},[r,a]),a?I(N,{children:[I(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(da(e)),e.value=``
}}),I(P,{bare:!0,small:t,class:`attach`,iconLabel:g(`file.send`),icon:et,onClick:()=>i.current?.click()})]}):null}
var da=e=>[...e?.files??[]]
;function eo({files:e,onRemove:t}){return I(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>I(`span`,{class:`chip`,children:[I(`bdi`,{class:`cut`,children:e.name}),A(e.size),I(P,{bare:!0,small:!0,icon:m,iconLabel:g(`file.cancel`,{file:c(e.name)}),onClick:()=>t(n)})]},n))})}
var to=[410,413,415,422]
;function no({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?I(`div`,{class:`pending files`,role:`group`,"aria-label":g(`file.pending`),children:n.uploads.value.map(n=>I(ro,{upload:n,model:e,explain:t},n.id))}):null}
function ro({upload:{id:e,file:t,sentBytes:n,audience:r,error:i},model:a,explain:o=f}){let s=c(t.name)
,l=()=>a.files?.cancel(e)
;return I(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[I(`div`,{class:`what file`,children:[I(w,{size:`large`}),I(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&I(P,{bare:!0,small:!0,class:`drop`,iconLabel:g(`file.cancel`,{file:s}),icon:m,onClick:l}),!i&&I(`progress`,{max:t.size||1,value:n,"aria-label":g(`file.progress`,{file:s})})]}),i?I(`div`,{class:`why`,role:`alert`,children:[I(`p`,{children:o(i)}),!to.includes(i.status??0)&&I(P,{onClick:()=>a.files?.retry(e),children:g(`file.again`)}),I(P,{bare:!0,onClick:l,children:g(`talk.throwAway`)})]}):I(`span`,{class:`at`,children:t.size>0&&g(`file.sent`,{sent:A(n),all:A(t.size)})})]})}
function io({model:e,onEdit:t,explain:n=f,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return I(`div`,{class:`pending`,id:a,role:`group`,"aria-label":g(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return I(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[I(`div`,{class:`what`,...s?{tabIndex:0}:{},children:I(`p`,{class:`text`,dir:`auto`,children:I(W,{text:a.frame.content?b(o,a.frame.content):o})})}),s?I(ao,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):I(`span`,{class:`at state`,children:[I(oe,{size:`small`}),g(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function ao({entry:e,reason:t,model:n,onEdit:r}){return I(`div`,{class:`why`,role:`alert`,children:[I(`p`,{children:t}),e.frame.text!==void 0&&I(P,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:g(`talk.takeBack`)}),I(P,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:g(`talk.throwAway`)})]})}
function oo({model:e}){return I(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return I(`div`,{class:`message theirs last ${r?.role??``}`,children:[I(D,{name:r?.nick??``,highlighted:r?.role!==`customer`}),I(`div`,{class:`what`,children:[I(`div`,{class:n?`author`:`unseen`,children:g(`talk.typing`,{name:J(r)})}),n?I(`span`,{class:`preview`,dir:`auto`,children:n}):I(`span`,{class:`dots`,"aria-hidden":`true`,children:[I(`i`,{}),I(`i`,{}),I(`i`,{})]})]})]},t)})})}
function so({label:e,by:t,model:n}){return e?I(`p`,{class:`author`,children:e}):I(`span`,{class:`unseen`,children:[n.isMine(t)?g(`talk.you`):J(n.parties.value.get(t??0)),`: `]})}
var co=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
,lo=`↩ `
,uo=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function es({text:e}){let t=e=>I(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>I(`td`,{children:I(W,{text:e})},t))})
;return I(`div`,{class:`text`,dir:`auto`,children:e.split(uo).map((e,n)=>n%2==1&&/\S\t/.test(e)?I(`table`,{children:I(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):I(W,{text:e},n))})}
function ts({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=a?a.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?function(e){let t=e.split(`

`)
,n=[]
;for(;co.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}(l):[l,``]
;return I(N,{children:[c&&!s?I(es,{text:l}):I(G,{text:d,markdown:s}),((i=f)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(lo)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>I(`div`,{class:`forwarded`,children:[I(G,{text:e,markdown:!1}),t.text&&I(G,{...t})]},n)),a&&I(`p`,{class:`original`,children:n(a.until)})]})}
var ns=({at:e})=>I(`time`,{dateTime:e,title:s(e),children:j(e)})
;function rs({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return I(as,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&I(ui,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
,p=s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`
;return I(`div`,{class:`message ${p} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?I(D,{name:l?.nick??``,highlighted:!f,...f?{icon:at}:{}}):I(`span`,{class:`face none`})),I(`div`,{class:`what`,children:[I(so,{label:i,by:o.by,model:t}),I(ts,{event:o,model:t,original:a,shown:u?b(o.text,u):la(o)}),!n&&d]}),n&&d,I(`span`,{class:`at`,children:[s&&I(is,{seq:o.seq,model:t}),I(ns,{at:Y(o)})]})]})}
function is({seq:e,model:t}){let n=t.read.value>=e
;return I(N,{children:[I(n?se:v,{size:`small`}),I(`span`,{class:`mark`,children:g(n?`talk.read`:`talk.sent`)})]})}
function as({event:e,to:t,...n}){return I(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[I(tn,{}),I(`div`,{class:`what`,children:[I(`b`,{children:t}),I(ts,{event:e,...n})]}),I(`span`,{class:`at`,children:I(ns,{at:Y(e)})})]})}
function os({event:e,model:t}){let{url:n}=e
;return I(`p`,{class:`event`,"data-seq":e.seq,children:[g(`talk.shared`,{name:t.isMine(e.by)?g(`talk.you`):J(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?I(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):I(`span`,{dir:`auto`,children:n})]})}
var ss=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function cs({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:u,bytes:d,mime:f,seq:p,by:m,at:h}=e
,_=t.isMine(m)
,v=L(!1)
,y=()=>t.files?.link(p,!0).then(({url:e})=>{v.value=!1,location.assign(`${e}?download=1`)
},()=>v.value=!0)
,R=ss.includes(f)&&!!t.files&&!v.value
;return I(`div`,{class:`message shared last ${r?`whisper`:_?`mine`:`theirs ${t.party(m)?.role??``}`}`,"data-seq":p,"data-id":e.id,children:[r&&I(tn,{}),!r&&!_&&I(D,{name:t.party(m)?.nick??``,highlighted:!0}),I(`div`,{class:`what ${R&&!n?`picture`:`file`}`,children:[r?I(`b`,{children:r}):I(so,{label:i,by:m,model:t}),n?I(`p`,{class:`soft`,children:g(`file.gone`,{file:c(u)})}):R?I(ls,{seq:p,name:u,model:t,onError:()=>v.value=!0}):I(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[I(w,{size:`large`}),I(`span`,{class:`cut`,dir:`auto`,children:u}),I(`span`,{class:`soft`,children:A(d)}),t.files&&I(l,{}),t.files&&I(`span`,{class:`unseen`,children:g(`file.save`)})]}),o,v.value&&!n&&I(`p`,{class:`trouble`,children:g(`file.trouble`)})]}),I(`span`,{class:`at`,children:[_&&!r&&!n&&I(is,{seq:p,model:t}),I(`time`,{dateTime:h,title:s(h),children:j(h)}),!n&&t.files?.through===``&&(_||a)&&I(us,{seq:p,name:u,model:t})]})]})}
function ls({seq:e,name:t,model:n,onError:r}){let i=L(``)
,a=L(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;k(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return I(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:l,onFocus:l,"aria-label":g(`file.open`,{file:c(t)}),children:I(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function us({seq:e,name:t,model:n}){let r=L(!1)
,i=()=>r.value=!1
;return I(N,{children:[I(P,{bare:!0,small:!0,iconLabel:g(`file.options`,{file:c(t)}),icon:ne,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&I(P,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:g(`file.sure`)})]})}
var ds=e(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(ds.value).getDate()&&(ds.value=Date.now())
},3e4);
function ec({at:e}){return I(`p`,{class:`day`,children:a(e,ds.value)})}
var X=e=>`e${e.seq}`
;function tc(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=nc(s,t,n,a)
;e&&(o&&ee(Y(o),Y(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:Y(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),rc(i.at(-1),e),i.push(e),o=s)
}return i}
function nc(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function rc(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,ic=80
;function ac({model:e,events:t=e.events,Row:n=oc,fold:r=e=>e,maxScrollTop:i,describe:a=ea,whisper:o,author:s,original:c,customer:l,unread:u,extraRows:d=0,id:f,before:p,children:m}){let h=T(null)
,_=T(!0)
,v=T(0)
,y=T(0)
,R=L(Z)
,x=M(()=>te(()=>(e.parties.value,r(tc(t.value,{model:e,describe:t=>a(t,e),unread:u})))),[e,t,a,u])
,ee=M(()=>te(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=x.value.slice(-R.value-d)
,C=S.length<x.value.length
,w=()=>{let{current:e}=h
;e&&_.current&&!d&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,ne=()=>{let{current:e}=h
;e&&C&&(y.current=e.scrollHeight-e.scrollTop,R.value+=Z)
}
;return E(()=>{h.current&&y.current&&(h.current.scrollTop=h.current.scrollHeight-y.current),y.current=0
},[R.value]),E(()=>{ee&&(_.current=!0)
},[ee]),E(w),E(()=>void ir(),[]),k(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),I(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<v.current
;v.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ic
;_.current=n||_.current&&!t,e.scrollTop<ic?ne():_.current&&R.value>Z&&(R.value=Z)
},tabIndex:0,role:`group`,"aria-label":g(`talk.messages`),children:I(`div`,{class:s?`flow authored`:`flow`,children:[C&&I(`button`,{type:`button`,class:`button bare earlier`,onClick:ne,children:g(`talk.earlier`)}),!C&&p,I(`div`,{class:`log`,id:f,role:`log`,"aria-label":g(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>I(n,{row:t,model:e,whisper:o,author:s,original:c,customer:l},t.key))}),m]})})}
function oc({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return I(ec,{at:e.at});case`new`:return I(`p`,{class:`fresh`,children:g(`talk.new`)});case`line`:return I(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return I(os,{event:e.event,model:t});case`file`:return I(cs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return I(rs,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var sc=(e,t)=>{if(e.type===`joined`&&e.party.audience!==`all`)return O(`event.joinedHidden`,{name:J(e.party)});switch(e.type){case`queued`:return O(`event.queued`,{queue:e.queue});case`offered`:return O(`event.offered`,{agent:e.agent});case`assigned`:return O(`event.assigned`,{agent:e.agent});case`concluded`:return O(`event.concluded`,{agent:e.agent});case`transferred`:return O(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return O(`event.disposition`,{code:e.code});case`data`:return O(`event.data`,{data:lc(e.set)});case`idle_alert`:return O(`event.idle`);case`stopped`:return O(`event.stopped`);default:return e.type,ea(e,t)}}
;function cc(e){let t=re(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?O(`event.customerData`,{name:c(t)}):t}
var lc=(e={})=>Object.entries(e).map(([e,t])=>`${cc(e)} = ${c(String(t))}`).join(`, `)
,uc=e=>O(`talk.original`,{time:j(e)})
;function dc(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?c(e.by_staff?F(r):r):J(n)
;return e.type===`note`?n||r?O(`event.toColleagues`,{name:i}):O(`event.note`):typeof e.audience==`object`?O(`event.toOne`,{name:i,only:J(t.party(e.audience.only))}):e.audience===`staff`?O(`event.toColleagues`,{name:i}):e.audience===`supervisors`?O(`event.toSupervisors`,{name:i}):null}
var el=`system.deferred`
,tl=[`closed`,`unstaffed`,`full`,`slow`]
,nl=e=>tl.find(t=>t===e[el])
,rl=e=>nl(e)!==void 0
;function il([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var al=e=>e&&e!==`Customer`?e:``
,ol=(e,t)=>al(e)||O(`customer.visitor`,{code:t.slice(-4).toUpperCase()})
,sl=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function cl({seq:e,at:t},n){let r=n.events.peek().filter(t=>t.seq<e)
,i=r.findLast(({type:e})=>e===`parked`)
;return i?.type===`parked`&&Date.parse(i.due)<=Date.parse(t)?`due`:r.some(e=>e.at===t&&(e.type===`delivery_recorded`?e.outcome===`failed`:e.type===`delivery_status`&&e.status===`failed`))?`failed`:`related`}
function ll(e,t){if(e.type===`data`&&`system.returned_wait`in e.set)return O(`event.waitsAgain`);if(e.type===`assigned`&&e.via)return O(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:F(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&eu(e,t))||e.type===`joined`&&tu(e.party,t)||e.type===`left`&&tu(t.party(e.party),t))return null}
var ul=e=>c(`agent`in e?F(e.agent):h(e.queue))
;function Q({by:e,by_staff:t,by_integration:n},r){return c(r.party(e)?.nick||(t?F(t):n)||O(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var dl=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,eu=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,tu=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function nu(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:O(`event.relinked`):O(e.verified?`event.identifiedVerified`:`event.identified`)}
var ru={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function iu(e,t){let n=dl(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?O(`event.consultEnded`,{name:F(r.agent)}):null:O(ru[e.why]??`event.invitationCancelled`,{name:ul(n.target)})}
var au=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
,ou=[`offered`,`assigned`]
,su=/^(system\.(language|locale|reference)|customer\.language)$/
,cu=(e,t)=>{if([`joined`,`left`,`closed`].includes(e.type)&&il(t.events.peek()))return e.type===`closed`?O(`event.importedEnd`):null;let n=function(e,t){switch(e.type){case`identified`:return nu(e,t);case`consult_requested`:{let n=Q(e,t)
,r=O(`event.invited.${e.mode}`,{from:n,to:ul(e.target)})
;return e.note?`${r}: ${c(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return dl(e,t)?.mode===`consult`?O(`event.consultBegan`,{name:F(e.agent)}):null;case`consult_ended`:return iu(e,t);case`parked`:{let t=O(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:it(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${st(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:e.why===`due`?O(`event.unparked.${cl(e,t)}`):O(e.why===`message`?`event.unparked.message`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?O(`event.assigned`,{agent:F(e.assignee)}):O(`event.inInbox`);case`seen`:return null;case`completing`:return O(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?O(`event.undone`,{name:Q(e,t)}):O(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:O(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${x(e)}`),...e.removed.map(e=>`−${x(e)}`)]
;return O(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`rule_applied`:{let t=sl.filter(t=>e.skipped.includes(t)).map(e=>ct(`event.skipped.${e}`))
;return ct(t.length?`event.ruleSkipped`:`event.rule`,{title:c(e.title),skipped:t.join(`, `)})}case`action`:return e.step===`started`?null:ie(e.action);case`reply_deadline_missed`:return O(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?O(`event.followedUp`):O(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,ll(e,t)}}(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?function(e){let t=nl(e)
;return t?O(`deferred.${t}`):null}(e.set):e.type===`data`&&e.set?.[`system.knowledge`]||e.type===`data`&&Object.keys(e.set??{}).every(e=>su.test(e))?null:e.type===`data`&&Number(e.set?.[`system.returned_wait`])<Date.parse(e.at)?O(`event.waitReturned`):ou.includes(e.type)?null:sc(function(e,t){switch(e.type){case`queued`:return{...e,queue:h(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:F(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:p(n.step,au(t))}}:{...e,to:`agent`in n?{agent:F(n.agent)}:{queue:h(n.queue)}}}case`disposition`:return{...e,code:_(e.code)};default:return e}}(e,t),t):n}
;function lu({events:e}){let[t]=e.peek()
;return O(t?.type===`created`&&t.forwarded_from?`role.recipient`:`role.customer`)}
function uu({by:e,by_staff:t,by_integration:n},r){let i=r.parties.value.get(e??0)
,a=i?.role??(t?`agent`:n?`integration`:`flow`)
,o=i?.nick||(t?F(t):n)
,s=a!==`flow`&&(a!==`customer`||al(o))
,l=a===`customer`?lu(r):O(`role.${a}`)
;return[s&&o&&c(o),l].filter(Boolean).join(` · `)}
async function du(e,t=``){return(await C(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var ed=(e,t)=>new R({session:e,store:new ur(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===u.peek()?.agent,token:()=>u.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function td(e,t=``){let n=await du(e,t)
,r=ed(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var nd=6
,rd=e=>`tint tint-${[...e].reduce((e,t)=>(e*31+(t.codePointAt(0)??0))%65521,0)%nd}`
,id=t(async()=>(await y(async()=>{let{NewTag:e}=await import(`./parts-NewTag.js`)
;return{NewTag:e}},__vite__mapDeps([0,1,2]),import.meta.url)).NewTag)
,ad=12
;function od({label:e,addLabel:t,tags:n,available:r,onChange:a,creates:s,id:c}){let l=L(``)
,u=L(``)
,f=s&&(ue.value||d.value)
,p=r.filter(e=>!n.includes(e)).map(e=>({value:e,label:x(e)}))
,h=a&&(p.length>0||f)
;if(n.length===0&&!h)return null;let g=rt(p,l.value).slice(0,ad)
,_=r.map(e=>({value:e,label:x(e)}))
,v=f&&!i(_,l.value.trim())?l.value.trim():``
,y=(e,t)=>{(e||v)&&(t.closest(`[popover]`)?.hidePopover(),l.value=``,e?a?.({add:[e]}):u.value=v)
}
;return I(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>I(`span`,{class:`chip ${rd(e)}`,children:[x(e),a&&I(`button`,{type:`button`,"aria-label":O(`tags.remove`,{tag:x(e)}),onClick:()=>a({remove:[e]}),children:I(m,{size:`small`})})]},e)),h&&I(o,{...c?{id:c}:{},label:t,icon:un,showsLabel:!0,children:[I(`input`,{class:`field`,"aria-label":O(`tags.find`),placeholder:O(`tags.find`),value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),y(rt(p,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),g.map(({value:e,label:t})=>I(P,{bare:!0,small:!0,onClick:({currentTarget:t})=>y(e,t),children:t},e)),v&&I(P,{bare:!0,small:!0,onClick:({currentTarget:e})=>y(void 0,e),children:O(`tags.create`,{tag:v})}),g.length===0&&!v&&I(`p`,{class:`soft`,children:O(`choose.none`)})]}),u.value&&I(id,{title:u.value,onCreated:e=>a?.({add:[e]}),onClose:()=>u.value=``})]})}
export{oa as A,sr as B,es as C,eo as D,no as E,li as F,en as H,W as I,G as L,ca as M,aa as N,ua as O,J as P,cr as R,cs as S,io as T,b as U,V,n as W,uc as _,ed as a,oc as b,cu as c,ol as d,al as f,cc as g,rl as h,td as i,la as j,Y as k,Q as l,el as m,rd as n,uu as o,il as p,du as r,lu as s,od as t,ul as u,dc as v,oo as w,tc as x,ac as y,ir as z};