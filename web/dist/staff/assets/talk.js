import{Ar as e,Br as t,D as n,Dn as r,Dr as i,E as a,En as o,Et as s,F as c,Fr as l,Ft as u,Hn as d,Ir as f,It as p,Jn as m,Jt as h,K as g,Kr as _,Lt as v,N as y,Nr as b,On as x,Pr as S,Rt as C,Tt as w,Un as T,Ur as E,Ut as ee,Vr as D,Xr as O,Xt as te,Yn as ne,Zn as re,_n as ie,br as ae,di as k,ei as oe,j as se,jt as ce,mi as le,ni as ue,oi as A,qn as de,qt as et,ri as j,rn as tt,rr as nt,si as M,ui as N,un as rt,wt as P,xn as it,yr as at,zr as F,zt as ot}from"./shared.js";import{i as st}from"./macros.js";function ct({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function lt(e,{picked:t=[],values:n={}}){let r=ct(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var ut=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function dt(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function en(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
function tn(e){return e.key===`Enter`&&!e.shiftKey&&!e.isComposing&&e.keyCode!==229}
var nn=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,rn=String.raw`\p{sc=Latin}\d`
,an=`[${rn}-]{1,63}`
,on=String.raw`[${rn}][${rn}._%+'-]{0,63}@(?:${an}\.){1,8}\p{sc=Latin}{2,24}`
,I=RegExp(`(${nn})|${on}`,`giu`)
,sn=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,cn=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${sn}`,`iu`)
,ln=200
,un={")":`(`,"]":`[`,"}":`{`}
;function dn(e){let t=cn.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):un[r]&&i.pop()?.bracket!==un[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function L(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var er=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,tr=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,R=e=>new URL(L(e)??`about:blank`).hostname.replace(/^www\./,``)
;function nr(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(on,`gu`))?.some(e=>e!==o))return!0;let s=R(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&rr(a).some(e=>typeof e!=`string`&&R(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(er)??[]).some(e=>!tr.test(e)&&!`.${s}`.endsWith(`.${R(`https://${e}`)}`))}
function rr(e){let t=[]
,n=0
;I.lastIndex=0;
for(let r=0
;r<ln;r+=1){let r=I.exec(e)
;if(!r)break;let i=r[1]?dn(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:L(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,I.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var z=ue(null)
,ir=8
,ar
;async function or(){for(let e=0
;e<ir&&!z.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,at).href
;try{z.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}ar=void 0
}
function sr(){return z.peek()?Promise.resolve():ar??=or()}
function cr({href:e,dir:t,children:n}){return o(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function B({text:e}){let t=j(()=>rr(e),[e])
;return o(k,{children:t.map((e,t)=>typeof e==`string`?e:o(cr,{href:e.href,dir:`ltr`,children:e.text},t))})}
function lr(e,t=!1){if(typeof e==`string`)return t?e:o(B,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?L(e.href??``):null
;if(n===`hr`)return o(`hr`,{});if(a&&nr(H(e),a)){let t=o(cr,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[H(e),` (`,t,`)`]}let s=r.map(e=>lr(e,t||a!==null))
;return a?o(cr,{href:a,children:s}):/^file:\d+$/.test(e.href??``)?[`[`,s,`]`]:n===`a`?t||!e.href||e.href===H(e)?s:[s,` (${e.href})`]:le(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},s)}
function V({text:e,markdown:t}){let n=t?z.value?.parse:void 0
,r=j(()=>n?.(e)?.map(e=>lr(e))??o(B,{text:e}),[e,n])
;return o(`div`,{class:`text`,dir:`auto`,children:r})}
var H=e=>typeof e==`string`?e:e.children.map(H).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ur=e=>z.value?.parse(e)?.map(H).join(``).trim()??e
,dr=(e,t)=>z.value?.toMarkup?.(e,t)??e
;function ei({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:s}=e
,c=en(i,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>o(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&o(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?o(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&W(()=>n({picked:t}))(e)
},children:[l(e=>o(`label`,{class:`reply`,children:[o(`input`,{type:`checkbox`,name:`picked`,value:e.id}),o(ti,{item:e})]},e.id)),o(w,{type:`submit`,primary:!0,children:s||E(`write.send`)})]}):o(`div`,{class:`rich`,children:l(e=>o(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e.id??``]})),children:[o(ti,{item:e}),o(rt,{mirror:!0})]},e.id))}):o(k,{children:l(e=>o(U,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var ti=({item:{title:e,text:t}})=>o(`span`,{class:`grow`,dir:`auto`,children:[o(`b`,{children:e}),t&&o(`span`,{class:`soft`,children:t})]})
;function U({item:e,isPicked:t}){return o(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&o(u,{size:`small`}),e.title]})}
var W=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ni({content:e,pictures:t}){return o(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:s},c)=>o(`div`,{class:`slide`,children:[t&&o(oi,{url:i??(e.type===`media`?a:void 0)}),a?o(ai,{url:a,title:n||ii(a)}):o(ri,{title:n,file:s}),r&&o(`span`,{class:`soft`,dir:`auto`,children:o(B,{text:r})})]},c))})}
var ri=({title:e,file:t})=>o(`span`,{class:`row`,"data-file":t,children:[o(h,{}),o(`b`,{dir:`auto`,children:e})]})
,ii=e=>{let t=L(e)
;return t?new URL(t).host:e}
;function ai({url:e,title:t}){return/^https:\/\//i.test(e)?o(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[o(te,{size:`small`}),o(`span`,{class:`grow`,dir:`auto`,children:t}),o(rt,{mirror:!0})]}):o(`span`,{dir:`auto`,children:t})}
function oi({url:e}){return!e||!/^https:\/\//i.test(e)?null:o(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var si={email:`email`,phone:`tel`,date:`date`}
,ci={email:`email`,phone:`tel`}
,li=({at:e=``,minutes:t})=>t?`${F(e)} – ${F(Date.parse(e)+t*6e4)}`:F(e)
,ui={quick_replies:ei,list:ei,time:function({content:e,given:t,pick:n}){return o(`div`,{class:`rich`,children:en(e.items,({at:e=``})=>b(e)).map(([e,r])=>o(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[o(`b`,{class:`section`,children:e}),r.map(e=>n?o(`button`,{type:`button`,class:`reply`,title:f(e.at??``),onClick:W(()=>n({picked:[e.id??``]})),children:li(e)},e.id):o(U,{item:{title:li(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return o(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:s=[]},c)=>o(`li`,{class:`slide`,children:[r&&o(oi,{url:a}),o(`b`,{dir:`auto`,children:e}),i&&o(`span`,{class:`soft`,dir:`auto`,children:o(B,{text:i})}),s.map(({id:e=``,title:r=``,url:i})=>i?o(ai,{url:i,title:r},r):n?o(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e]})),children:r},e):o(U,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},c))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?o(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&W(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>o(s,{name:e,label:t,hint:n??(i?void 0:E(`form.optional`)),required:i,type:si[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ci[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:E(`form.choose`)},e)),o(w,{type:`submit`,primary:!0,children:i||E(`write.send`)})]}):o(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>o(`div`,{children:[o(`dt`,{dir:`auto`,children:n}),o(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ni,media:ni}
;function G({content:e,given:t,pick:n,pictures:r=!1}){let i=ui[e.type]
;return i?o(i,{content:e,given:t,pick:n,pictures:r}):null}
function di({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,s=t.answers.value.get(i)??a?.frame.answer
;if(!n)return o(G,{content:r,given:s});let c=n===`over`||!!s||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return c&&![`cards`,`link`,`media`].includes(r.type)?null:o(G,{content:r,given:s,pick:c?void 0:e=>n(lt(r,e),{to:i,...e}),pictures:!0})}
var ea={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function K(e){return _(e?.nick||E(`talk.someone`))}
var ta=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:E(e,{name:K(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return E(`talk.retracted`);case`closed`:return E(ea[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?E(`talk.renamed`,{name:_(e.nick)}):e.kind===`file`?E(`talk.file`,{name:K(t.party(e.by)),file:_(e.name)}):(e.kind,null);default:return e.type,null}}
,na=1e3
,ra=5e3
,ia=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),ra),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+na-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,aa=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function oa(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:s,focus:c}=e
,l=A(null)
,u=A(r)
;u.current=r;
let d=j(()=>new ia((e,t)=>u.current?.(e,t)),[])
,f=t.value
;M(()=>{let{current:e}=l
;e&&(e.value!==f&&(e.value=f),aa||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f]),N(()=>(c&&l.current?.focus(),()=>d.stop()),[]);
let p=()=>{let r=l.current?.value.trimEnd()??``
;(r.trim()||e.hasFiles)&&(t.value=``,d.stop(),n(r),l.current?.focus())
}
;return o(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),p()
},children:[a,o(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,readOnly:e.readOnly,dir:`auto`,"aria-label":e.label??E(`write.label`),placeholder:e.hint??E(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&tn(e)&&(e.preventDefault(),p())
}}),s??o(w,{type:`submit`,primary:!0,iconLabel:E(`write.send`),icon:it,class:`send`})]})}
function sa(e){return e.type===`message`?q(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ca={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,la=({kind:e})=>ca[e]??!0
;function q({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function ua({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=A(null)
,a=!e||!!r?.limits.value?.allowed
,s=A(n)
;return s.current=n,N(()=>void r?.loadLimits(),[r]),N(()=>{let e=i.current?.closest(`section, dialog`)
;return e?da(e,s):void 0},[r,a]),a?o(k,{children:[o(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(J(e)),e.value=``
}}),o(w,{bare:!0,small:t,class:`attach`,iconLabel:E(`file.send`),icon:v,onClick:()=>i.current?.click()})]}):null}
var J=e=>[...e?.files??[]]
;function da(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=J(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=J(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}
function eo({files:e,onRemove:t}){return o(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>o(`span`,{class:`chip`,children:[o(`bdi`,{class:`cut`,children:e.name}),D(e.size),o(w,{bare:!0,small:!0,icon:ot,iconLabel:E(`file.cancel`,{file:_(e.name)}),onClick:()=>t(n)})]},n))})}
var to=[410,413,415,422]
;function no({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?o(`div`,{class:`pending files`,role:`group`,"aria-label":E(`file.pending`),children:n.uploads.value.map(n=>o(ro,{upload:n,model:e,explain:t},n.id))}):null}
function ro({upload:{id:e,file:n,sent:r,audience:i,error:a},model:s,explain:c=t}){let l=_(n.name)
,u=()=>s.files?.cancel(e)
;return o(`div`,{class:`message mine last ${a?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[o(`div`,{class:`what file`,children:[o(h,{size:`large`}),o(`span`,{class:`cut grow`,dir:`auto`,children:n.name}),!a&&o(w,{bare:!0,small:!0,class:`drop`,iconLabel:E(`file.cancel`,{file:l}),icon:ot,onClick:u}),!a&&o(`progress`,{max:n.size||1,value:r,"aria-label":E(`file.progress`,{file:l})})]}),a?o(`div`,{class:`why`,role:`alert`,children:[o(`p`,{children:c(a)}),!to.includes(a.status??0)&&o(w,{onClick:()=>s.files?.retry(e),children:E(`file.again`)}),o(w,{bare:!0,onClick:u,children:E(`talk.throwAway`)})]}):o(`span`,{class:`at`,children:n.size>0&&E(`file.sent`,{sent:D(r),all:D(n.size)})})]})}
function io({model:e,onEdit:n,explain:r=t,describeWrite:i=()=>``,actions:a,id:s}){let c=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return o(`div`,{class:`pending`,id:s,role:`group`,"aria-label":E(`talk.pending`),children:c.map(t=>{let s=t.frame.text??i(t)
,c=t.state===`refused`
;return o(`div`,{class:`message mine last ${t.state}`,"data-id":t.frame.id,children:[o(`div`,{class:`what`,...c?{tabIndex:0}:{},children:o(`p`,{class:`text`,dir:`auto`,children:o(B,{text:t.frame.content?dt(s,t.frame.content):s})})}),c?o(ao,{entry:t,reason:r(t.refusal??{},t),model:e,onEdit:n}):o(`span`,{class:`at state`,children:[o(C,{size:`small`}),E(`talk.sending`)]}),a?.(t)]},t.frame.id)})})}
function ao({entry:e,reason:t,model:n,onEdit:r}){return o(`div`,{class:`why`,role:`alert`,children:[o(`p`,{children:t}),e.frame.text!==void 0&&o(w,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:E(`talk.takeBack`)}),o(w,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:E(`talk.throwAway`)})]})}
function oo({model:e}){return o(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return o(`div`,{class:`message theirs last ${r?.role??``}`,children:[o(P,{name:r?.nick??``,highlighted:r?.role!==`customer`}),o(`div`,{class:`what`,children:[o(`div`,{class:n?`author`:`unseen`,children:E(`talk.typing`,{name:K(r)})}),n?o(`span`,{class:`preview`,dir:`auto`,children:n}):o(`span`,{class:`dots`,"aria-hidden":`true`,children:[o(`i`,{}),o(`i`,{}),o(`i`,{})]})]})]},t)})})}
function so({label:e,by:t,model:n}){return e?o(`p`,{class:`author`,children:e}):o(`span`,{class:`unseen`,children:[n.isMine(t)?E(`talk.you`):K(n.parties.value.get(t??0)),`: `]})}
var co=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function lo(e){let t=e.split(`

`)
,n=[]
;for(;co.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var uo=`↩ `
,es=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function ts({text:e}){let t=e=>o(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>o(`td`,{children:o(B,{text:e})},t))})
;return o(`div`,{class:`text`,dir:`auto`,children:e.split(es).map((e,n)=>n%2==1&&/\S\t/.test(e)?o(`table`,{children:o(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):o(B,{text:e},n))})}
function ns({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,s=t.party(e.by)?.role
,c=e.by===void 0||s!==void 0&&s!==`customer`
,l=e.type===`message`&&e.email
,u=a?a.text:r||(l?`…`:``)
,d=t.events.peek()[0]
,[f,p]=c&&d?.type===`created`&&d.channel&&d.data[`customer.subject`]?lo(u):[u,``]
;return o(k,{children:[l&&!c?o(ts,{text:u}):o(V,{text:f,markdown:c}),((i=p)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(uo)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>o(`div`,{class:`forwarded`,children:[o(V,{text:e,markdown:!1}),t.text&&o(V,{...t})]},n)),a&&o(`p`,{class:`original`,children:n(a.until)})]})}
var rs=({at:e})=>o(`time`,{dateTime:e,title:f(e),children:F(e)})
;function is({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:s,mine:c,last:l}=e
;if(r!==null)return o(os,{event:s,to:r,model:t,original:a});let u=t.parties.value.get(s.by??0)
,d=s.type===`message`?s.content:void 0
,f=s.type===`message`&&o(di,{event:s,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=c?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return o(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":s.seq,"data-id":s.id,children:[!c&&(l?o(P,{name:u?.nick??``,highlighted:!p,...p?{icon:ce}:{}}):o(`span`,{class:`face none`})),o(`div`,{class:`what`,children:[o(so,{label:i,by:s.by,model:t}),o(ns,{event:s,model:t,original:a,shown:d?dt(s.text,d):q(s)}),!n&&f]}),n&&f,o(`span`,{class:`at`,children:[c&&o(as,{seq:s.seq,model:t}),o(rs,{at:s.at})]})]})}
function as({seq:e,model:t}){let n=t.read.value>=e
;return o(k,{children:[o(n?p:u,{size:`small`}),o(`span`,{class:`mark`,children:E(n?`talk.read`:`talk.sent`)})]})}
function os({event:e,to:t,...n}){return o(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[o(et,{}),o(`div`,{class:`what`,children:[o(`b`,{children:t}),o(ns,{event:e,...n})]}),o(`span`,{class:`at`,children:o(rs,{at:e.at})})]})}
function ss({event:e,model:t}){let{url:n}=e
;return o(`p`,{class:`event`,"data-seq":e.seq,children:[E(`talk.shared`,{name:t.isMine(e.by)?E(`talk.you`):K(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?o(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):o(`span`,{dir:`auto`,children:n})]})}
var cs=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function ls({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:s}){let{name:c,bytes:l,mime:u,seq:d,by:p,at:m}=e
,g=t.isMine(p)
,v=O(!1)
,y=()=>t.files?.link(d,!0).then(({url:e})=>{v.value=!1,location.assign(`${e}?download=1`)
},()=>v.value=!0)
,b=cs.includes(u)&&!!t.files&&!v.value
;return o(`div`,{class:`message shared last ${r?`whisper`:g?`mine`:`theirs ${t.party(p)?.role??``}`}`,"data-seq":d,"data-id":e.id,children:[r&&o(et,{}),!r&&!g&&o(P,{name:t.party(p)?.nick??``,highlighted:!0}),o(`div`,{class:`what ${b&&!n?`picture`:`file`}`,children:[r?o(`b`,{children:r}):o(so,{label:i,by:p,model:t}),n?o(`p`,{class:`soft`,children:E(`file.gone`,{file:_(c)})}):b?o(us,{seq:d,name:c,model:t,onError:()=>v.value=!0}):o(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[o(h,{size:`large`}),o(`span`,{class:`cut`,dir:`auto`,children:c}),o(`span`,{class:`soft`,children:D(l)}),t.files&&o(ee,{}),t.files&&o(`span`,{class:`unseen`,children:E(`file.save`)})]}),s,v.value&&!n&&o(`p`,{class:`trouble`,children:E(`file.trouble`)})]}),o(`span`,{class:`at`,children:[g&&!r&&!n&&o(as,{seq:d,model:t}),o(`time`,{dateTime:m,title:f(m),children:F(m)}),!n&&t.files?.through===``&&(g||a)&&o(ds,{seq:d,name:c,model:t})]})]})}
function us({seq:e,name:t,model:n,onError:r}){let i=O(``)
,a=O(0)
,s=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;N(()=>void s(!1),[e]);
let c=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return o(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:c,onAuxClick:c,onPointerEnter:l,onFocus:l,"aria-label":E(`file.open`,{file:_(t)}),children:o(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():s(!0))
}})})}
function ds({seq:e,name:t,model:n}){let r=O(!1)
,i=()=>r.value=!1
;return o(k,{children:[o(w,{bare:!0,small:!0,iconLabel:E(`file.options`,{file:_(t)}),icon:tt,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&o(w,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:E(`file.sure`)})]})}
var Y=ue(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(Y.value).getDate()&&(Y.value=Date.now())
},3e4);
function ec({at:e}){return o(`p`,{class:`day`,children:b(e,Y.value)})}
var X=e=>`e${e.seq}`
;function tc(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=nc(s,t,n,a)
;e&&(o&&l(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),rc(i.at(-1),e),i.push(e),o=s)
}return i}
function nc(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function rc(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,ic=80
;function ac({model:e,events:t=e.events,Row:n=oc,fold:r=e=>e,limit:i,describe:a=ta,whisper:s,author:c,original:l,customer:u,unread:d,pinned:f=0,id:p,children:m}){let h=A(null)
,g=A(!0)
,_=A(0)
,v=A(0)
,y=O(Z)
,b=j(()=>oe(()=>(e.parties.value,r(tc(t.value,{model:e,describe:t=>a(t,e),unread:d})))),[e,t,a,d])
,x=j(()=>oe(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=b.value.slice(-y.value-f)
,C=S.length<b.value.length
,w=()=>{let{current:e}=h
;e&&g.current&&!f&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,T=()=>{let{current:e}=h
;e&&C&&(v.current=e.scrollHeight-e.scrollTop,y.value+=Z)
}
;return M(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),M(()=>{x&&(g.current=!0)
},[x]),M(w),M(()=>void sr(),[]),N(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[f]),o(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ic
;g.current=n||g.current&&!t,e.scrollTop<ic?T():g.current&&y.value>Z&&(y.value=Z)
},tabIndex:0,role:`group`,"aria-label":E(`talk.messages`),children:o(`div`,{class:c?`flow authored`:`flow`,children:[C&&o(`button`,{type:`button`,class:`button bare earlier`,onClick:T,children:E(`talk.earlier`)}),o(`div`,{class:`log`,id:p,role:`log`,"aria-label":E(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>o(n,{row:t,model:e,whisper:s,author:c,original:l,customer:u},t.key))}),m]})})}
function oc({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return o(ec,{at:e.at});case`new`:return o(`p`,{class:`fresh`,children:E(`talk.new`)});case`line`:return o(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return o(ss,{event:e.event,model:t});case`file`:return o(ls,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return o(is,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var sc=(t,n)=>{switch(t.type){case`queued`:return e(`event.queued`,{queue:t.queue});case`offered`:return e(`event.offered`,{agent:t.agent});case`assigned`:return e(`event.assigned`,{agent:t.agent});case`concluded`:return e(`event.concluded`,{agent:t.agent});case`transferred`:return e(`event.transferred`,{to:Object.values(t.to).join()});case`disposition`:return e(`event.disposition`,{code:t.code});case`data`:return e(`event.data`,{data:lc(t.set)});case`idle_alert`:return e(`event.idle`);case`stopped`:return e(`event.stopped`);default:return t.type,ta(t,n)}}
;function cc(t){let n=i(t.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return t.startsWith(`customer.`)?e(`event.customerData`,{name:_(n)}):n}
var lc=(e={})=>Object.entries(e).map(([e,t])=>`${cc(e)} = ${_(String(t))}`).join(`, `)
,uc=t=>e(`talk.original`,{time:F(t)})
;function dc(t,n){let r=n.party(t.by)
,i=t.by_staff??t.by_integration
,a=!r&&i?_(t.by_staff?x(i):i):K(r)
;return t.type===`note`?r||i?e(`event.toColleagues`,{name:a}):e(`event.note`):typeof t.audience==`object`?e(`event.toOne`,{name:a,only:K(n.party(t.audience.only))}):t.audience===`staff`?e(`event.toColleagues`,{name:a}):t.audience===`supervisors`?e(`event.toSupervisors`,{name:a}):null}
var el=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function tl(t,n){switch(t.type){case`identified`:return sl(t,n);case`consult_requested`:{let r=Q(t,n)
,i=e(`event.invited.${t.mode}`,{from:r,to:rl(t.target)})
;return t.note?`${i}: ${_(t.note)}`:i}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return il(t,n)?.mode===`consult`?e(`event.consultBegan`,{name:x(t.agent)}):null;case`consult_ended`:return ll(t,n);case`parked`:{let n=e(t.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:S(t.due)})
;return t.workbin&&!t.workbin.startsWith(`agent:`)?`${n} (${ne(t.workbin)})`:n}case`unparked`:return t.why===`pull`?null:e(t.why===`message`||t.why===`due`?`event.unparked.${t.why}`:`event.unparked`);case`inbox_changed`:return t.why!==`entered`&&t.why!==`assigned`?null:t.assignee?e(`event.assigned`,{agent:x(t.assignee)}):e(`event.inInbox`);case`seen`:return null;case`completing`:return e(t.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(t,n)});case`completion_canceled`:return t.by_staff?e(`event.undone`,{name:Q(t,n)}):e(`event.keptOpen`);case`linked`:return t.relation===`redirected`?null:e(`event.linked.${t.relation}`,{name:Q(t,n)});case`tags_changed`:{let n=[...t.added.map(e=>`+${m(e)}`),...t.removed.map(e=>`−${m(e)}`)]
;return e(t.of===`contact`?`event.contactTags`:`event.tags`,{changes:n.join(`, `)})}case`rule_applied`:{let e=el.filter(e=>t.skipped.includes(e)).map(e=>st(`event.skipped.${e}`))
;return st(e.length?`event.ruleSkipped`:`event.rule`,{title:_(t.title),skipped:e.join(`, `)})}case`action`:return t.step===`started`?null:r(t.action);case`reply_deadline_missed`:return e(t.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return t.replied_in?e(`event.followedUp`):e(`event.followUpDismissed`,{name:Q(t,n)});default:return t.type,nl(t,n)}}
function nl(t,n){if(t.type===`assigned`&&t.via)return e(t.via===`warm`?`event.warmTransfer`:`event.taken`,{name:x(t.agent)});if(t.type===`concluded`&&(t.why===`parked`||t.why===`transferred`&&al(t,n))||t.type===`joined`&&ol(t.party,n)||t.type===`left`&&ol(n.party(t.party),n))return null}
var rl=e=>_(`agent`in e?x(e.agent):d(e.queue))
;function Q({by:t,by_staff:n,by_integration:r},i){return _(i.party(t)?.nick||(n?x(n):r)||e(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var il=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,al=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,ol=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function sl(t,n){let r=$(n,`identified`,({seq:e})=>e<t.seq)
;return r?r.contact_id===t.contact_id?null:e(`event.relinked`):e(t.verified?`event.identifiedVerified`:`event.identified`)}
var cl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function ll(t,n){let r=il(t,n)
;if(!r||t.why===`assigned`||t.why===`replaced`)return null;let i=$(n,`consult_accepted`,({consult:e})=>e===t.consult)
;return i?r.mode===`consult`?e(`event.consultEnded`,{name:x(i.agent)}):null:e(cl[t.why]??`event.invitationCancelled`,{name:rl(r.target)})}
var ul=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function dl(e,t){switch(e.type){case`queued`:return{...e,queue:d(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:x(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:de(n.step,ul(t))}}:{...e,to:`agent`in n?{agent:x(n.agent)}:{queue:d(n.queue)}}}case`disposition`:return{...e,code:T(e.code)};default:return e}}
var eu=[`offered`,`assigned`]
,tu=(t,n)=>{let r=tl(t,n)
;return r===void 0?t.type===`data`&&t.set?.[`system.deferred`]?y(t.set):t.type===`data`&&t.set?.[`system.knowledge`]?null:t.type===`data`&&t.set?.[`system.returned_wait`]?e(`event.waitReturned`):eu.includes(t.type)?null:sc(dl(t,n),n):r}
;function nu({events:t}){let[n]=t.peek()
;return e(n?.type===`created`&&n.forwarded_from?`role.recipient`:`role.customer`)}
function ru({by:t,by_staff:n,by_integration:r},i){let a=i.parties.value.get(t??0)
,o=a?.role??(n?`agent`:r?`integration`:`flow`)
,s=a?.nick||(n?x(n):r)
,c=o!==`flow`&&(o!==`customer`||se(s))
,l=o===`customer`?nu(i):e(`role.${o}`)
;return[c&&s&&_(s),l].filter(Boolean).join(` · `)}
async function iu(e,t=``){return(await re(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var au=(e,t)=>new g({session:e,store:new ae(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===nt.peek()?.agent,token:()=>nt.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function ou(e,t=``){let n=await iu(e,t)
,r=au(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var su=12
;function cu({label:t,addLabel:r,tags:i,available:s,onChange:l,onCreate:u,id:d}){let f=O(``)
,p=s.filter(e=>!i.includes(e)).map(e=>({value:e,label:m(e)}))
,h=l&&(p.length>0||u)
;if(i.length===0&&!h)return null;let g=a(p,f.value).slice(0,su)
,_=s.map(e=>({value:e,label:m(e)}))
,v=u&&!n(_,f.value.trim())?f.value.trim():``
,y=(e,t)=>{(e||v)&&(t.closest(`[popover]`)?.hidePopover(),f.value=``,e?l?.({add:[e]}):u?.(v))
}
;return o(`div`,{class:`tags`,role:`group`,"aria-label":t,children:[i.map(t=>o(`span`,{class:`chip`,children:[m(t),l&&o(`button`,{type:`button`,"aria-label":e(`tags.remove`,{tag:m(t)}),onClick:()=>l({remove:[t]}),children:o(ot,{size:`small`})})]},t)),h&&o(c,{...d?{id:d}:{},label:r,icon:ie,worded:!0,children:[o(`input`,{class:`field`,"aria-label":e(`tags.find`),placeholder:e(`tags.find`),value:f.value,onInput:({currentTarget:e})=>f.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),y(a(p,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),g.map(({value:e,label:t})=>o(w,{bare:!0,small:!0,onClick:({currentTarget:t})=>y(e,t),children:t},e)),v&&o(w,{bare:!0,small:!0,onClick:({currentTarget:e})=>y(void 0,e),children:e(`tags.create`,{tag:v})}),g.length===0&&!v&&o(`p`,{class:`soft`,children:e(`choose.none`)})]})]})}
export{V as A,sa as C,K as D,oa as E,dt as F,ut as I,sr as M,ur as N,G as O,tn as P,ua as S,la as T,ts as _,ru as a,no as b,Q as c,uc as d,dc as f,ls as g,tc as h,au as i,dr as j,B as k,rl as l,oc as m,iu as n,nu as o,ac as p,ou as r,tu as s,cu as t,cc as u,oo as v,q as w,eo as x,io as y};