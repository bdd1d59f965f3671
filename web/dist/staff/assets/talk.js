import{$r as e,Br as t,D as n,Dn as r,E as i,En as a,Er as o,Et as s,F as c,Fr as l,Ft as u,Gr as d,Hn as f,Hr as p,It as m,Jn as h,Jt as g,K as _,Kn as v,Lt as y,Mr as b,N as x,Nr as S,Pr as C,Rr as w,Rt as T,Tt as E,Ut as D,Vn as ee,Xn as te,Xt as ne,Yr as O,_n as re,ai as k,j as ie,jt as ae,kr as A,li as j,ni as M,nr as oe,oi as N,pi as se,qn as P,qt as ce,rn as le,ti as ue,ui as F,un as de,vr as et,wt as I,xn as tt,yr as nt,zr as rt,zt as L}from"./shared.js";import{i as it}from"./macros.js";function at({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ot(e,{picked:t=[],values:n={}}){let r=at(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var st=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function R(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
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
,z=String.raw`\p{sc=Latin}\d`
,dt=`[${z}-]{1,63}`
,en=String.raw`[${z}][${z}._%+'-]{0,63}@(?:${dt}\.){1,8}\p{sc=Latin}{2,24}`
,B=RegExp(`(${ut})|${en}`,`giu`)
,tn=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,nn=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${tn}`,`iu`)
,rn=200
,an={")":`(`,"]":`[`,"}":`{`}
;function on(e){let t=nn.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):an[r]&&i.pop()?.bracket!==an[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function V(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var sn=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,cn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,H=e=>new URL(V(e)??`about:blank`).hostname.replace(/^www\./,``)
;function ln(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(en,`gu`))?.some(e=>e!==o))return!0;let s=H(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&un(a).some(e=>typeof e!=`string`&&H(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(sn)??[]).some(e=>!cn.test(e)&&!`.${s}`.endsWith(`.${H(`https://${e}`)}`))}
function un(e){let t=[]
,n=0
;B.lastIndex=0;
for(let r=0
;r<rn;r+=1){let r=B.exec(e)
;if(!r)break;let i=r[1]?on(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:V(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,B.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var U=ue(null)
,dn=8
,er
;async function tr(){for(let e=0
;e<dn&&!U.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,et).href
;try{U.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}er=void 0
}
function nr(){return U.peek()?Promise.resolve():er??=tr()}
function W({href:e,dir:t,children:n}){return a(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function G({text:e}){let t=M(()=>un(e),[e])
;return a(F,{children:t.map((e,t)=>typeof e==`string`?e:a(W,{href:e.href,dir:`ltr`,children:e.text},t))})}
function rr(e,t=!1){if(typeof e==`string`)return t?e:a(G,{text:e});let{tag:n,children:r,value:i}=e
,o=n===`a`&&!t?V(e.href??``):null
;if(n===`hr`)return a(`hr`,{});if(o&&ln(q(e),o)){let t=a(W,{href:o,dir:`ltr`,children:o.replace(/^mailto:/,``)})
;return[q(e),` (`,t,`)`]}let s=r.map(e=>rr(e,t||o!==null))
;return o?a(W,{href:o,children:s}):/^file:\d+$/.test(e.href??``)?[`[`,s,`]`]:n===`a`?t||!e.href||e.href===q(e)?s:[s,` (${e.href})`]:se(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},s)}
function K({text:e,markdown:t}){let n=t?U.value?.parse:void 0
,r=M(()=>n?.(e)?.map(e=>rr(e))??a(G,{text:e}),[e,n])
;return a(`div`,{class:`text`,dir:`auto`,children:r})}
var q=e=>typeof e==`string`?e:e.children.map(q).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ir=e=>U.value?.parse(e)?.map(q).join(``).trim()??e
,ar=(e,t)=>U.value?.toMarkup?.(e,t)??e
;function or({content:e,given:t,pick:n}){let{type:r,items:i,multiple:o,button:s}=e
,c=ct(i,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>a(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&a(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?o?a(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&J(()=>n({picked:t}))(e)
},children:[l(e=>a(`label`,{class:`reply`,children:[a(`input`,{type:`checkbox`,name:`picked`,value:e.id}),a(sr,{item:e})]},e.id)),a(E,{type:`submit`,primary:!0,children:s||p(`write.send`)})]}):a(`div`,{class:`rich`,children:l(e=>a(`button`,{type:`button`,class:`reply`,onClick:J(()=>n({picked:[e.id??``]})),children:[a(sr,{item:e}),a(de,{mirror:!0})]},e.id))}):a(F,{children:l(e=>a(cr,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var sr=({item:{title:e,text:t}})=>a(`span`,{class:`grow`,dir:`auto`,children:[a(`b`,{children:e}),t&&a(`span`,{class:`soft`,children:t})]})
;function cr({item:e,isPicked:t}){return a(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&a(u,{size:`small`}),e.title]})}
var J=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function lr({content:e,pictures:t}){return a(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:o,file:s},c)=>a(`div`,{class:`slide`,children:[t&&a(ti,{url:i??(e.type===`media`?o:void 0)}),o?a(ei,{url:o,title:n||dr(o)}):a(ur,{title:n,file:s}),r&&a(`span`,{class:`soft`,dir:`auto`,children:a(G,{text:r})})]},c))})}
var ur=({title:e,file:t})=>a(`span`,{class:`row`,"data-file":t,children:[a(g,{}),a(`b`,{dir:`auto`,children:e})]})
,dr=e=>{let t=V(e)
;return t?new URL(t).host:e}
;function ei({url:e,title:t}){return/^https:\/\//i.test(e)?a(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[a(ne,{size:`small`}),a(`span`,{class:`grow`,dir:`auto`,children:t}),a(de,{mirror:!0})]}):a(`span`,{dir:`auto`,children:t})}
function ti({url:e}){return!e||!/^https:\/\//i.test(e)?null:a(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ni={email:`email`,phone:`tel`,date:`date`}
,ri={email:`email`,phone:`tel`}
,ii=({at:e=``,minutes:t})=>t?`${w(e)} – ${w(Date.parse(e)+t*6e4)}`:w(e)
,ai={quick_replies:or,list:or,time:function({content:e,given:t,pick:n}){return a(`div`,{class:`rich`,children:ct(e.items,({at:e=``})=>b(e)).map(([e,r])=>a(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[a(`b`,{class:`section`,children:e}),r.map(e=>n?a(`button`,{type:`button`,class:`reply`,title:l(e.at??``),onClick:J(()=>n({picked:[e.id??``]})),children:ii(e)},e.id):a(cr,{item:{title:ii(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return a(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:o,actions:s=[]},c)=>a(`li`,{class:`slide`,children:[r&&a(ti,{url:o}),a(`b`,{dir:`auto`,children:e}),i&&a(`span`,{class:`soft`,dir:`auto`,children:a(G,{text:i})}),s.map(({id:e=``,title:r=``,url:i})=>i?a(ei,{url:i,title:r},r):n?a(`button`,{type:`button`,class:`reply`,onClick:J(()=>n({picked:[e]})),children:r},e):a(cr,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},c))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?a(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&J(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:o})=>a(s,{name:e,label:t,hint:n??(i?void 0:p(`form.optional`)),required:i,type:ni[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ri[r]??`on`,choices:r===`choice`?o?.map(e=>({value:e,label:e})):void 0,emptyLabel:p(`form.choose`)},e)),a(E,{type:`submit`,primary:!0,children:i||p(`write.send`)})]}):a(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>a(`div`,{children:[a(`dt`,{dir:`auto`,children:n}),a(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:lr,media:lr}
;function oi({content:e,given:t,pick:n,pictures:r=!1}){let i=ai[e.type]
;return i?a(i,{content:e,given:t,pick:n,pictures:r}):null}
function si({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let o=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,s=t.answers.value.get(i)??o?.frame.answer
;if(!n)return a(oi,{content:r,given:s});let c=n===`over`||!!s||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return c&&![`cards`,`link`,`media`].includes(r.type)?null:a(oi,{content:r,given:s,pick:c?void 0:e=>n(ot(r,e),{to:i,...e}),pictures:!0})}
var ci={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function Y(e){return d(e?.nick||p(`talk.someone`))}
var li=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:p(e,{name:Y(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return p(`talk.retracted`);case`closed`:return p(ci[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?p(`talk.renamed`,{name:d(e.nick)}):e.kind===`file`?p(`talk.file`,{name:Y(t.party(e.by)),file:d(e.name)}):(e.kind,null);default:return e.type,null}}
,ui=1e3
,di=5e3
,ea=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),di),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+ui-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,ta=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function na(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:o,after:s,focus:c}=e
,l=k(null)
,u=k(r)
;u.current=r;
let d=M(()=>new ea((e,t)=>u.current?.(e,t)),[])
,f=t.value
;N(()=>{let{current:e}=l
;e&&(e.value!==f&&(e.value=f),ta||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f]),j(()=>(c&&l.current?.focus(),()=>d.stop()),[]);
let m=()=>{let r=l.current?.value.trimEnd()??``
;(r.trim()||e.hasFiles)&&(t.value=``,d.stop(),n(r),l.current?.focus())
}
;return a(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),m()
},children:[o,a(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,readOnly:e.readOnly,dir:`auto`,"aria-label":e.label??p(`write.label`),placeholder:e.hint??p(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&lt(e)&&(e.preventDefault(),m())
}}),s??a(E,{type:`submit`,primary:!0,iconLabel:p(`write.send`),icon:tt,class:`send`})]})}
function ra(e){return e.type===`message`?oa(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ia={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,aa=({kind:e})=>ia[e]??!0
;function oa({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function sa({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=k(null)
,o=!e||!!r?.limits.value?.allowed
,s=k(n)
;return s.current=n,j(()=>void r?.loadLimits(),[r]),j(()=>{let e=i.current?.closest(`section, dialog`)
;return e?la(e,s):void 0},[r,o]),o?a(F,{children:[a(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(ca(e)),e.value=``
}}),a(E,{bare:!0,small:t,class:`attach`,iconLabel:p(`file.send`),icon:y,onClick:()=>i.current?.click()})]}):null}
var ca=e=>[...e?.files??[]]
;function la(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=ca(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=ca(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}
function ua({files:e,onRemove:n}){return a(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,r)=>a(`span`,{class:`chip`,children:[a(`bdi`,{class:`cut`,children:e.name}),t(e.size),a(E,{bare:!0,small:!0,icon:L,iconLabel:p(`file.cancel`,{file:d(e.name)}),onClick:()=>n(r)})]},r))})}
var da=[410,413,415,422]
;function eo({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?a(`div`,{class:`pending files`,role:`group`,"aria-label":p(`file.pending`),children:n.uploads.value.map(n=>a(to,{upload:n,model:e,explain:t},n.id))}):null}
function to({upload:{id:e,file:n,sent:r,audience:i,error:o},model:s,explain:c=rt}){let l=d(n.name)
,u=()=>s.files?.cancel(e)
;return a(`div`,{class:`message mine last ${o?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[a(`div`,{class:`what file`,children:[a(g,{size:`large`}),a(`span`,{class:`cut grow`,dir:`auto`,children:n.name}),!o&&a(E,{bare:!0,small:!0,class:`drop`,iconLabel:p(`file.cancel`,{file:l}),icon:L,onClick:u}),!o&&a(`progress`,{max:n.size||1,value:r,"aria-label":p(`file.progress`,{file:l})})]}),o?a(`div`,{class:`why`,role:`alert`,children:[a(`p`,{children:c(o)}),!da.includes(o.status??0)&&a(E,{onClick:()=>s.files?.retry(e),children:p(`file.again`)}),a(E,{bare:!0,onClick:u,children:p(`talk.throwAway`)})]}):a(`span`,{class:`at`,children:n.size>0&&p(`file.sent`,{sent:t(r),all:t(n.size)})})]})}
function no({model:e,onEdit:t,explain:n=rt,describeWrite:r=()=>``,actions:i,id:o}){let s=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return a(`div`,{class:`pending`,id:o,role:`group`,"aria-label":p(`talk.pending`),children:s.map(o=>{let s=o.frame.text??r(o)
,c=o.state===`refused`
;return a(`div`,{class:`message mine last ${o.state}`,"data-id":o.frame.id,children:[a(`div`,{class:`what`,...c?{tabIndex:0}:{},children:a(`p`,{class:`text`,dir:`auto`,children:a(G,{text:o.frame.content?R(s,o.frame.content):s})})}),c?a(ro,{entry:o,reason:n(o.refusal??{},o),model:e,onEdit:t}):a(`span`,{class:`at state`,children:[a(T,{size:`small`}),p(`talk.sending`)]}),i?.(o)]},o.frame.id)})})}
function ro({entry:e,reason:t,model:n,onEdit:r}){return a(`div`,{class:`why`,role:`alert`,children:[a(`p`,{children:t}),e.frame.text!==void 0&&a(E,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:p(`talk.takeBack`)}),a(E,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:p(`talk.throwAway`)})]})}
function io({model:e}){return a(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return a(`div`,{class:`message theirs last`,children:[a(I,{name:r?.nick??``,highlighted:r?.role!==`customer`}),a(`div`,{class:`what`,children:[a(`span`,{class:`unseen`,children:p(`talk.typing`,{name:Y(r)})}),n?a(`span`,{class:`preview`,dir:`auto`,children:n}):a(`span`,{class:`dots`,"aria-hidden":`true`,children:[a(`i`,{}),a(`i`,{}),a(`i`,{})]})]})]},t)})})}
function ao({label:e,by:t,model:n}){return e?a(`p`,{class:`author`,children:e}):a(`span`,{class:`unseen`,children:[n.isMine(t)?p(`talk.you`):Y(n.parties.value.get(t??0)),`: `]})}
var oo=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function so(e){let t=e.split(`

`)
,n=[]
;for(;oo.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var co=`↩ `
,lo=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function uo({text:e}){let t=e=>a(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>a(`td`,{children:a(G,{text:e})},t))})
;return a(`div`,{class:`text`,dir:`auto`,children:e.split(lo).map((e,n)=>n%2==1&&/\S\t/.test(e)?a(`table`,{children:a(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):a(G,{text:e},n))})}
function es({event:e,model:t,original:n,shown:r=e.text}){var i
;let o=n&&t.originals.value.get(e.seq)
,s=t.party(e.by)?.role
,c=e.by===void 0||s!==void 0&&s!==`customer`
,l=e.type===`message`&&e.email
,u=o?o.text:r||(l?`…`:``)
,d=t.events.peek()[0]
,[f,p]=c&&d?.type===`created`&&d.channel&&d.data[`customer.subject`]?so(u):[u,``]
;return a(F,{children:[l&&!c?a(uo,{text:u}):a(K,{text:f,markdown:c}),((i=p)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(co)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>a(`div`,{class:`forwarded`,children:[a(K,{text:e,markdown:!1}),t.text&&a(K,{...t})]},n)),o&&a(`p`,{class:`original`,children:n(o.until)})]})}
var ts=({at:e})=>a(`time`,{dateTime:e,title:l(e),children:w(e)})
;function ns({row:e,model:t,customer:n,whisper:r,author:i,original:o}){let{event:s,mine:c,last:l}=e
;if(r!==null)return a(is,{event:s,to:r,model:t,original:o});let u=t.parties.value.get(s.by??0)
,d=s.type===`message`?s.content:void 0
,f=s.type===`message`&&a(si,{event:s,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=c?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return a(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":s.seq,"data-id":s.id,children:[!c&&(l?a(I,{name:u?.nick??``,highlighted:!p,...p?{icon:ae}:{}}):a(`span`,{class:`face none`})),a(`div`,{class:`what`,children:[a(ao,{label:i,by:s.by,model:t}),a(es,{event:s,model:t,original:o,shown:d?R(s.text,d):oa(s)}),!n&&f]}),n&&f,a(`span`,{class:`at`,children:[c&&a(rs,{seq:s.seq,model:t}),a(ts,{at:s.at})]})]})}
function rs({seq:e,model:t}){let n=t.read.value>=e
;return a(F,{children:[a(n?m:u,{size:`small`}),a(`span`,{class:`mark`,children:p(n?`talk.read`:`talk.sent`)})]})}
function is({event:e,to:t,...n}){return a(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[a(ce,{}),a(`div`,{class:`what`,children:[a(`b`,{children:t}),a(es,{event:e,...n})]}),a(`span`,{class:`at`,children:a(ts,{at:e.at})})]})}
function as({event:e,model:t}){let{url:n}=e
;return a(`p`,{class:`event`,"data-seq":e.seq,children:[p(`talk.shared`,{name:t.isMine(e.by)?p(`talk.you`):Y(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?a(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):a(`span`,{dir:`auto`,children:n})]})}
var os=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function ss({event:e,model:n,isGone:r,whisper:i,author:o,isStaff:s,children:c}){let{name:u,bytes:f,mime:m,seq:h,by:_,at:v}=e
,y=n.isMine(_)
,b=O(!1)
,x=()=>n.files?.link(h,!0).then(({url:e})=>{b.value=!1,location.assign(`${e}?download=1`)
},()=>b.value=!0)
,S=os.includes(m)&&!!n.files&&!b.value
;return a(`div`,{class:`message shared last ${i?`whisper`:y?`mine`:`theirs ${n.party(_)?.role??``}`}`,"data-seq":h,"data-id":e.id,children:[i&&a(ce,{}),!i&&!y&&a(I,{name:n.party(_)?.nick??``,highlighted:!0}),a(`div`,{class:`what ${S&&!r?`picture`:`file`}`,children:[i?a(`b`,{children:i}):a(ao,{label:o,by:_,model:n}),r?a(`p`,{class:`soft`,children:p(`file.gone`,{file:d(u)})}):S?a(cs,{seq:h,name:u,model:n,onError:()=>b.value=!0}):a(`button`,{type:`button`,class:`open`,onClick:x,disabled:!n.files,children:[a(g,{size:`large`}),a(`span`,{class:`cut`,dir:`auto`,children:u}),a(`span`,{class:`soft`,children:t(f)}),n.files&&a(D,{}),n.files&&a(`span`,{class:`unseen`,children:p(`file.save`)})]}),c,b.value&&!r&&a(`p`,{class:`trouble`,children:p(`file.trouble`)})]}),a(`span`,{class:`at`,children:[y&&!i&&!r&&a(rs,{seq:h,model:n}),a(`time`,{dateTime:v,title:l(v),children:w(v)}),!r&&n.files?.through===``&&(y||s)&&a(ls,{seq:h,name:u,model:n})]})]})}
function cs({seq:e,name:t,model:n,onError:r}){let i=O(``)
,o=O(0)
,s=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;j(()=>void s(!1),[e]);
let c=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return a(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:c,onAuxClick:c,onPointerEnter:l,onFocus:l,"aria-label":p(`file.open`,{file:d(t)}),children:a(`img`,{src:i.value||void 0,alt:t,onLoad:()=>o.value=0,onError:()=>{i.value&&(o.value+=1,o.value>1?r():s(!0))
}})})}
function ls({seq:e,name:t,model:n}){let r=O(!1)
,i=()=>r.value=!1
;return a(F,{children:[a(E,{bare:!0,small:!0,iconLabel:p(`file.options`,{file:d(t)}),icon:le,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&a(E,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:p(`file.sure`)})]})}
var us=ue(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(us.value).getDate()&&(us.value=Date.now())
},3e4);
function ds({at:e}){return a(`p`,{class:`day`,children:b(e,us.value)})}
var X=e=>`e${e.seq}`
;function ec(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=tc(s,t,n,a)
;e&&(o&&C(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),nc(i.at(-1),e),i.push(e),o=s)
}return i}
function tc(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function nc(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,rc=80
;function ic({model:t,events:n=t.events,Row:r=ac,fold:i=e=>e,limit:o,describe:s=li,whisper:c,author:l,original:u,customer:d,unread:f,pinned:m=0,id:h,children:g}){let _=k(null)
,v=k(!0)
,y=k(0)
,b=k(0)
,x=O(Z)
,S=M(()=>e(()=>(t.parties.value,i(ec(n.value,{model:t,describe:e=>s(e,t),unread:f})))),[t,n,s,f])
,C=M(()=>e(()=>t.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[t]).value
,w=S.value.slice(-x.value-m)
,T=w.length<S.value.length
,E=()=>{let{current:e}=_
;e&&v.current&&!m&&(e.scrollTop=Math.max(e.scrollTop,o?.(e)??e.scrollHeight))
}
,D=()=>{let{current:e}=_
;e&&T&&(b.current=e.scrollHeight-e.scrollTop,x.value+=Z)
}
;return N(()=>{_.current&&b.current&&(_.current.scrollTop=_.current.scrollHeight-b.current),b.current=0
},[x.value]),N(()=>{C&&(v.current=!0)
},[C]),N(E),N(()=>void nr(),[]),j(()=>{let{current:e}=_
;if(!e)return;let t=new ResizeObserver(E)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[m]),a(`section`,{class:`roll`,ref:_,onScroll:()=>{let{current:e}=_
;if(!e)return;let t=e.scrollTop<y.current
;y.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<rc
;v.current=n||v.current&&!t,e.scrollTop<rc?D():v.current&&x.value>Z&&(x.value=Z)
},tabIndex:0,role:`group`,"aria-label":p(`talk.messages`),children:a(`div`,{class:l?`flow authored`:`flow`,children:[T&&a(`button`,{type:`button`,class:`button bare earlier`,onClick:D,children:p(`talk.earlier`)}),a(`div`,{class:`log`,id:h,role:`log`,"aria-label":p(`talk.messages`),"aria-relevant":`additions`,children:w.map(e=>a(r,{row:e,model:t,whisper:c,author:l,original:u,customer:d},e.key))}),g]})})}
function ac({row:e,model:t,whisper:n,author:r,original:i,customer:o}){switch(e.kind){case`day`:return a(ds,{at:e.at});case`new`:return a(`p`,{class:`fresh`,children:p(`talk.new`)});case`line`:return a(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return a(as,{event:e.event,model:t});case`file`:return a(ss,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return a(ns,{row:e,model:t,customer:o,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var oc=(e,t)=>{switch(e.type){case`queued`:return A(`event.queued`,{queue:e.queue});case`offered`:return A(`event.offered`,{agent:e.agent});case`assigned`:return A(`event.assigned`,{agent:e.agent});case`concluded`:return A(`event.concluded`,{agent:e.agent});case`transferred`:return A(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return A(`event.disposition`,{code:e.code});case`data`:return A(`event.data`,{data:cc(e.set)});case`idle_alert`:return A(`event.idle`);case`stopped`:return A(`event.stopped`);default:return e.type,li(e,t)}}
;function sc(e){let t=o(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?A(`event.customerData`,{name:d(t)}):t}
var cc=(e={})=>Object.entries(e).map(([e,t])=>`${sc(e)} = ${d(String(t))}`).join(`, `)
,lc=e=>A(`talk.original`,{time:w(e)})
;function uc(e,t){let n=t.party(e.by)
,i=e.by_staff??e.by_integration
,a=!n&&i?d(e.by_staff?r(i):i):Y(n)
;return e.type===`note`?n||i?A(`event.toColleagues`,{name:a}):A(`event.note`):typeof e.audience==`object`?A(`event.toOne`,{name:a,only:Y(t.party(e.audience.only))}):e.audience===`staff`?A(`event.toColleagues`,{name:a}):e.audience===`supervisors`?A(`event.toSupervisors`,{name:a}):null}
var dc=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function el(e,t){switch(e.type){case`identified`:return ol(e,t);case`consult_requested`:{let n=Q(e,t)
,r=A(`event.invited.${e.mode}`,{from:n,to:nl(e.target)})
;return e.note?`${r}: ${d(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return rl(e,t)?.mode===`consult`?A(`event.consultBegan`,{name:r(e.agent)}):null;case`consult_ended`:return cl(e,t);case`parked`:{let t=A(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:S(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${h(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:A(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?A(`event.assigned`,{agent:r(e.assignee)}):A(`event.inInbox`);case`seen`:return null;case`completing`:return A(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?A(`event.undone`,{name:Q(e,t)}):A(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:A(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${P(e)}`),...e.removed.map(e=>`−${P(e)}`)]
;return A(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`rule_applied`:{let t=dc.filter(t=>e.skipped.includes(t)).map(e=>it(`event.skipped.${e}`))
;return it(t.length?`event.ruleSkipped`:`event.rule`,{title:d(e.title),skipped:t.join(`, `)})}case`reply_deadline_missed`:return A(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?A(`event.followedUp`):A(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,tl(e,t)}}
function tl(e,t){if(e.type===`assigned`&&e.via)return A(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:r(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&il(e,t))||e.type===`joined`&&al(e.party,t)||e.type===`left`&&al(t.party(e.party),t))return null}
var nl=e=>d(`agent`in e?r(e.agent):ee(e.queue))
;function Q({by:e,by_staff:t,by_integration:n},i){return d(i.party(e)?.nick||(t?r(t):n)||A(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var rl=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,il=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,al=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function ol(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:A(`event.relinked`):A(e.verified?`event.identifiedVerified`:`event.identified`)}
var sl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function cl(e,t){let n=rl(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let i=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return i?n.mode===`consult`?A(`event.consultEnded`,{name:r(i.agent)}):null:A(sl[e.why]??`event.invitationCancelled`,{name:nl(n.target)})}
var ll=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function ul(e,t){switch(e.type){case`queued`:return{...e,queue:ee(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:r(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:v(n.step,ll(t))}}:{...e,to:`agent`in n?{agent:r(n.agent)}:{queue:ee(n.queue)}}}case`disposition`:return{...e,code:f(e.code)};default:return e}}
var dl=[`offered`,`assigned`]
,eu=(e,t)=>{let n=el(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?x(e.set):e.type===`data`&&e.set?.[`system.knowledge`]?null:e.type===`data`&&e.set?.[`system.returned_wait`]?A(`event.waitReturned`):dl.includes(e.type)?null:oc(ul(e,t),t):n}
;function tu({events:e}){let[t]=e.peek()
;return A(t?.type===`created`&&t.forwarded_from?`role.recipient`:`role.customer`)}
function nu({by:e,by_staff:t,by_integration:n},i){let a=i.parties.value.get(e??0)
,o=a?.role??(t?`agent`:n?`integration`:`flow`)
,s=a?.nick||(t?r(t):n)
,c=o!==`flow`&&(o!==`customer`||ie(s))
,l=o===`customer`?tu(i):A(`role.${o}`)
;return[c&&s&&d(s),l].filter(Boolean).join(` · `)}
async function ru(e,t=``){return(await te(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var iu=(e,t)=>new _({session:e,store:new nt(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===oe.peek()?.agent,token:()=>oe.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function au(e,t=``){let n=await ru(e,t)
,r=iu(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var ou=12
;function su({label:e,addLabel:t,tags:r,available:o,onChange:s,onCreate:l,id:u}){let d=O(``)
,f=o.filter(e=>!r.includes(e)).map(e=>({value:e,label:P(e)}))
,p=s&&(f.length>0||l)
;if(r.length===0&&!p)return null;let m=i(f,d.value).slice(0,ou)
,h=o.map(e=>({value:e,label:P(e)}))
,g=l&&!n(h,d.value.trim())?d.value.trim():``
,_=(e,t)=>{(e||g)&&(t.closest(`[popover]`)?.hidePopover(),d.value=``,e?s?.({add:[e]}):l?.(g))
}
;return a(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[r.map(e=>a(`span`,{class:`chip`,children:[P(e),s&&a(`button`,{type:`button`,"aria-label":A(`tags.remove`,{tag:P(e)}),onClick:()=>s({remove:[e]}),children:a(L,{size:`small`})})]},e)),p&&a(c,{...u?{id:u}:{},label:t,icon:re,worded:!0,children:[a(`input`,{class:`field`,"aria-label":A(`tags.find`),placeholder:A(`tags.find`),value:d.value,onInput:({currentTarget:e})=>d.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),_(i(f,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),m.map(({value:e,label:t})=>a(E,{bare:!0,small:!0,onClick:({currentTarget:t})=>_(e,t),children:t},e)),g&&a(E,{bare:!0,small:!0,onClick:({currentTarget:e})=>_(void 0,e),children:A(`tags.create`,{tag:g})}),m.length===0&&!g&&a(`p`,{class:`soft`,children:A(`choose.none`)})]})]})}
export{ar as A,oa as C,oi as D,Y as E,st as F,ir as M,lt as N,G as O,R as P,ra as S,na as T,io as _,nu as a,ua as b,nl as c,uc as d,ic as f,uo as g,ss as h,iu as i,nr as j,K as k,sc as l,ec as m,ru as n,tu as o,ac as p,au as r,eu as s,su as t,lc as u,no as v,aa as w,sa as x,eo as y};