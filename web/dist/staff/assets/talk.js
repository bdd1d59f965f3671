import{$r as e,Ar as t,Bn as n,Br as r,D as i,Dn as a,Dr as o,E as s,En as c,Et as l,F as u,Ft as d,Gn as f,Ir as p,It as m,Jn as h,Jt as g,K as _,Kn as v,Lr as y,Lt as b,Mr as x,N as ee,Nr as S,On as C,Rr as w,Rt as te,Tt as T,Ur as E,Ut as ne,Wn as re,Xt as ie,Zr as ae,_n as oe,_r as se,ci as D,di as ce,ei as O,er as le,gr as ue,ii as k,j as de,jr as et,jt as tt,qr as A,qt as nt,ri as j,rn as rt,si as M,un as it,wr as at,wt as N,xn as ot,zn as P,zt as F}from"./shared.js";import{i as st}from"./macros.js";function ct({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function lt(e,{picked:t=[],values:n={}}){let r=ct(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var ut=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function I(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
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
var tn=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,L=String.raw`\p{sc=Latin}\d`
,nn=`[${L}-]{1,63}`
,rn=String.raw`[${L}][${L}._%+'-]{0,63}@(?:${nn}\.){1,8}\p{sc=Latin}{2,24}`
,R=RegExp(`(${tn})|${rn}`,`giu`)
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
function z(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var un=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,dn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,B=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function er(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(rn,`gu`))?.some(e=>e!==o))return!0;let s=B(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&tr(a).some(e=>typeof e!=`string`&&B(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(un)??[]).some(e=>!dn.test(e)&&!`.${s}`.endsWith(`.${B(`https://${e}`)}`))}
function tr(e){let t=[]
,n=0
;R.lastIndex=0;
for(let r=0
;r<sn;r+=1){let r=R.exec(e)
;if(!r)break;let i=r[1]?ln(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,R.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var V=e(null)
,nr=8
,rr
;async function ir(){for(let e=0
;e<nr&&!V.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,ue).href
;try{V.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}rr=void 0
}
function ar(){return V.peek()?Promise.resolve():rr??=ir()}
function or({href:e,dir:t,children:n}){return c(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function H({text:e}){let t=O(()=>tr(e),[e])
;return c(D,{children:t.map((e,t)=>typeof e==`string`?e:c(or,{href:e.href,dir:`ltr`,children:e.text},t))})}
function sr(e,t=!1){if(typeof e==`string`)return t?e:c(H,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?z(e.href??``):null
;if(n===`hr`)return c(`hr`,{});if(a&&er(W(e),a)){let t=c(or,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[W(e),` (`,t,`)`]}let o=r.map(e=>sr(e,t||a!==null))
;return a?c(or,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===W(e)?o:[o,` (${e.href})`]:ce(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function U({text:e,markdown:t}){let n=t?V.value?.parse:void 0
,r=O(()=>n?.(e)?.map(e=>sr(e))??c(H,{text:e}),[e,n])
;return c(`div`,{class:`text`,dir:`auto`,children:r})}
var W=e=>typeof e==`string`?e:e.children.map(W).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,cr=e=>V.value?.parse(e)?.map(W).join(``).trim()??e
,lr=(e,t)=>V.value?.toMarkup(e,t)??e
;function ur({content:e,given:t,pick:n}){let{type:i,items:a,multiple:o,button:s}=e
,l=dt(a,({section:e=``})=>e)
,u=e=>l.map(([t,n])=>c(`div`,{class:`picks ${i}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&c(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?o?c(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&K(()=>n({picked:t}))(e)
},children:[u(e=>c(`label`,{class:`reply`,children:[c(`input`,{type:`checkbox`,name:`picked`,value:e.id}),c(dr,{item:e})]},e.id)),c(T,{type:`submit`,primary:!0,children:s||r(`write.send`)})]}):c(`div`,{class:`rich`,children:u(e=>c(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e.id??``]})),children:[c(dr,{item:e}),c(it,{mirror:!0})]},e.id))}):c(D,{children:u(e=>c(G,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var dr=({item:{title:e,text:t}})=>c(`span`,{class:`grow`,dir:`auto`,children:[c(`b`,{children:e}),t&&c(`span`,{class:`soft`,children:t})]})
;function G({item:e,isPicked:t}){return c(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&c(d,{size:`small`}),e.title]})}
var K=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ei({content:e,pictures:t}){return c(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>c(`div`,{class:`slide`,children:[t&&c(ii,{url:i??(e.type===`media`?a:void 0)}),a?c(ri,{url:a,title:n||ni(a)}):c(ti,{title:n,file:o}),r&&c(`span`,{class:`soft`,dir:`auto`,children:c(H,{text:r})})]},s))})}
var ti=({title:e,file:t})=>c(`span`,{class:`row`,"data-file":t,children:[c(g,{}),c(`b`,{dir:`auto`,children:e})]})
,ni=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function ri({url:e,title:t}){return/^https:\/\//i.test(e)?c(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[c(ie,{size:`small`}),c(`span`,{class:`grow`,dir:`auto`,children:t}),c(it,{mirror:!0})]}):c(`span`,{dir:`auto`,children:t})}
function ii({url:e}){return!e||!/^https:\/\//i.test(e)?null:c(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ai={email:`email`,phone:`tel`,date:`date`}
,oi={email:`email`,phone:`tel`}
,si=({at:e=``,minutes:t})=>t?`${p(e)} – ${p(Date.parse(e)+t*6e4)}`:p(e)
,ci={quick_replies:ur,list:ur,time:function({content:e,given:n,pick:r}){return c(`div`,{class:`rich`,children:dt(e.items,({at:e=``})=>t(e)).map(([e,t])=>c(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[c(`b`,{class:`section`,children:e}),t.map(e=>r?c(`button`,{type:`button`,class:`reply`,title:S(e.at??``),onClick:K(()=>r({picked:[e.id??``]})),children:si(e)},e.id):c(G,{item:{title:si(e)},isPicked:!!n?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return c(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>c(`li`,{class:`slide`,children:[r&&c(ii,{url:a}),c(`b`,{dir:`auto`,children:e}),i&&c(`span`,{class:`soft`,dir:`auto`,children:c(H,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?c(ri,{url:i,title:r},r):n?c(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e]})),children:r},e):c(G,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:i,button:a}=e
;return n?c(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&K(()=>n({values:r}))(e)
},children:[i.map(({id:e=``,title:t,text:n,input:i=`text`,required:a=!1,choices:o})=>c(l,{name:e,label:t,hint:n??(a?void 0:r(`form.optional`)),required:a,type:ai[i]??`text`,inputMode:i===`number`?`decimal`:void 0,autocomplete:oi[i]??`on`,choices:i===`choice`?o?.map(e=>({value:e,label:e})):void 0,emptyLabel:r(`form.choose`)},e)),c(T,{type:`submit`,primary:!0,children:a||r(`write.send`)})]}):c(`dl`,{class:`filled`,children:i.map(({id:e=``,title:n})=>c(`div`,{children:[c(`dt`,{dir:`auto`,children:n}),c(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ei,media:ei}
;function li({content:e,given:t,pick:n,pictures:r=!1}){let i=ci[e.type]
;return i?c(i,{content:e,given:t,pick:n,pictures:r}):null}
function ui({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return c(li,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:c(li,{content:r,given:o,pick:s?void 0:e=>n(lt(r,e),{to:i,...e}),pictures:!0})}
var di={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function q(e){return E(e?.nick||r(`talk.someone`))}
var ea=(e,t)=>{let n=(e,n)=>{let i=t.party(n)
;return t.isMine(n)||!i||i.role===`flow`?null:r(e,{name:q(i)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return r(`talk.retracted`);case`closed`:return r(di[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?r(`talk.renamed`,{name:E(e.nick)}):e.kind===`file`?r(`talk.file`,{name:q(t.party(e.by)),file:E(e.name)}):(e.kind,null);default:return e.type,null}}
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
;function aa(e){let{draft:t,onSend:n,onTyping:i,onKey:a,before:o,after:s,focus:l}=e
,u=j(null)
,d=j(i)
;d.current=i;
let f=O(()=>new ra((e,t)=>d.current?.(e,t)),[])
,p=t.value
;k(()=>{let{current:e}=u
;e&&(e.value!==p&&(e.value=p),ia||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[p,!e.box]),M(()=>(l&&u.current?.focus(),()=>f.stop()),[]);
let m=()=>{let r=(u.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),f.stop(),n(r),u.current?.focus())
}
,h=e=>{!a?.(e)&&en(e)&&(e.preventDefault(),m())
}
;return c(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),m()
},children:[o,e.box?.(h,e=>f.typed(e))??c(`textarea`,{ref:u,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??r(`write.label`),placeholder:e.hint??r(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,f.typed(e.value)
},onKeyDown:h}),s??c(T,{type:`submit`,primary:!0,iconLabel:r(`write.send`),icon:ot,class:`send`})]})}
function oa(e){return e.type===`message`?la(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var sa={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ca=({kind:e})=>sa[e]??!0
;function la({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var J=({at:e,sent_at:t})=>t&&t<e?t:e
;function ua({model:e,low:t=!1,onFiles:n}){let i=e?.files
,a=j(null)
,o=!e||!!i?.limits.value?.allowed
,s=j(n)
;return s.current=n,M(()=>void i?.loadLimits(),[i]),M(()=>{let e=a.current?.closest(`section, dialog`)
;return e?eo(e,s):void 0},[i,o]),o?c(D,{children:[c(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:i?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(da(e)),e.value=``
}}),c(T,{bare:!0,small:t,class:`attach`,iconLabel:r(`file.send`),icon:b,onClick:()=>a.current?.click()})]}):null}
var da=e=>[...e?.files??[]]
;function eo(e,t){let n=new AbortController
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
}}
function to({files:e,onRemove:t}){return c(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>c(`span`,{class:`chip`,children:[c(`bdi`,{class:`cut`,children:e.name}),w(e.size),c(T,{bare:!0,small:!0,icon:F,iconLabel:r(`file.cancel`,{file:E(e.name)}),onClick:()=>t(n)})]},n))})}
var no=[410,413,415,422]
;function ro({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?c(`div`,{class:`pending files`,role:`group`,"aria-label":r(`file.pending`),children:n.uploads.value.map(n=>c(io,{upload:n,model:e,explain:t},n.id))}):null}
function io({upload:{id:e,file:t,sent:n,audience:i,error:a},model:o,explain:s=y}){let l=E(t.name)
,u=()=>o.files?.cancel(e)
;return c(`div`,{class:`message mine last ${a?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[c(`div`,{class:`what file`,children:[c(g,{size:`large`}),c(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!a&&c(T,{bare:!0,small:!0,class:`drop`,iconLabel:r(`file.cancel`,{file:l}),icon:F,onClick:u}),!a&&c(`progress`,{max:t.size||1,value:n,"aria-label":r(`file.progress`,{file:l})})]}),a?c(`div`,{class:`why`,role:`alert`,children:[c(`p`,{children:s(a)}),!no.includes(a.status??0)&&c(T,{onClick:()=>o.files?.retry(e),children:r(`file.again`)}),c(T,{bare:!0,onClick:u,children:r(`talk.throwAway`)})]}):c(`span`,{class:`at`,children:t.size>0&&r(`file.sent`,{sent:w(n),all:w(t.size)})})]})}
function ao({model:e,onEdit:t,explain:n=y,describeWrite:i=()=>``,actions:a,id:o}){let s=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return c(`div`,{class:`pending`,id:o,role:`group`,"aria-label":r(`talk.pending`),children:s.map(o=>{let s=o.frame.text??i(o)
,l=o.state===`refused`
;return c(`div`,{class:`message mine last ${o.state}`,"data-id":o.frame.id,children:[c(`div`,{class:`what`,...l?{tabIndex:0}:{},children:c(`p`,{class:`text`,dir:`auto`,children:c(H,{text:o.frame.content?I(s,o.frame.content):s})})}),l?c(oo,{entry:o,reason:n(o.refusal??{},o),model:e,onEdit:t}):c(`span`,{class:`at state`,children:[c(te,{size:`small`}),r(`talk.sending`)]}),a?.(o)]},o.frame.id)})})}
function oo({entry:e,reason:t,model:n,onEdit:i}){return c(`div`,{class:`why`,role:`alert`,children:[c(`p`,{children:t}),e.frame.text!==void 0&&c(T,{class:`take-back`,onClick:()=>i(n.withdraw(e),e),children:r(`talk.takeBack`)}),c(T,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:r(`talk.throwAway`)})]})}
function so({model:e}){return c(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let i=e.parties.value.get(t)
;return c(`div`,{class:`message theirs last ${i?.role??``}`,children:[c(N,{name:i?.nick??``,highlighted:i?.role!==`customer`}),c(`div`,{class:`what`,children:[c(`div`,{class:n?`author`:`unseen`,children:r(`talk.typing`,{name:q(i)})}),n?c(`span`,{class:`preview`,dir:`auto`,children:n}):c(`span`,{class:`dots`,"aria-hidden":`true`,children:[c(`i`,{}),c(`i`,{}),c(`i`,{})]})]})]},t)})})}
function co({label:e,by:t,model:n}){return e?c(`p`,{class:`author`,children:e}):c(`span`,{class:`unseen`,children:[n.isMine(t)?r(`talk.you`):q(n.parties.value.get(t??0)),`: `]})}
var lo=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function uo(e){let t=e.split(`

`)
,n=[]
;for(;lo.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var es=`↩ `
,ts=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function ns({text:e}){let t=e=>c(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>c(`td`,{children:c(H,{text:e})},t))})
;return c(`div`,{class:`text`,dir:`auto`,children:e.split(ts).map((e,n)=>n%2==1&&/\S\t/.test(e)?c(`table`,{children:c(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):c(H,{text:e},n))})}
function rs({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,l=e.type===`message`&&e.email
,u=a?a.text:r||(l?`…`:``)
,d=t.events.peek()[0]
,[f,p]=s&&d?.type===`created`&&d.channel&&d.data[`customer.subject`]?uo(u):[u,``]
;return c(D,{children:[l&&!s?c(ns,{text:u}):c(U,{text:f,markdown:s}),((i=p)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(es)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>c(`div`,{class:`forwarded`,children:[c(U,{text:e,markdown:!1}),t.text&&c(U,{...t})]},n)),a&&c(`p`,{class:`original`,children:n(a.until)})]})}
var is=({at:e})=>c(`time`,{dateTime:e,title:S(e),children:p(e)})
;function as({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:l}=e
;if(r!==null)return c(ss,{event:o,to:r,model:t,original:a});let u=t.parties.value.get(o.by??0)
,d=o.type===`message`?o.content:void 0
,f=o.type===`message`&&c(ui,{event:o,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=s?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return c(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(l?c(N,{name:u?.nick??``,highlighted:!p,...p?{icon:tt}:{}}):c(`span`,{class:`face none`})),c(`div`,{class:`what`,children:[c(co,{label:i,by:o.by,model:t}),c(rs,{event:o,model:t,original:a,shown:d?I(o.text,d):la(o)}),!n&&f]}),n&&f,c(`span`,{class:`at`,children:[s&&c(os,{seq:o.seq,model:t}),c(is,{at:J(o)})]})]})}
function os({seq:e,model:t}){let n=t.read.value>=e
;return c(D,{children:[c(n?m:d,{size:`small`}),c(`span`,{class:`mark`,children:r(n?`talk.read`:`talk.sent`)})]})}
function ss({event:e,to:t,...n}){return c(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[c(nt,{}),c(`div`,{class:`what`,children:[c(`b`,{children:t}),c(rs,{event:e,...n})]}),c(`span`,{class:`at`,children:c(is,{at:J(e)})})]})}
function cs({event:e,model:t}){let{url:n}=e
;return c(`p`,{class:`event`,"data-seq":e.seq,children:[r(`talk.shared`,{name:t.isMine(e.by)?r(`talk.you`):q(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?c(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):c(`span`,{dir:`auto`,children:n})]})}
var ls=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function us({event:e,model:t,isGone:n,whisper:i,author:a,isStaff:o,children:s}){let{name:l,bytes:u,mime:d,seq:f,by:m,at:h}=e
,_=t.isMine(m)
,v=A(!1)
,y=()=>t.files?.link(f,!0).then(({url:e})=>{v.value=!1,location.assign(`${e}?download=1`)
},()=>v.value=!0)
,b=ls.includes(d)&&!!t.files&&!v.value
;return c(`div`,{class:`message shared last ${i?`whisper`:_?`mine`:`theirs ${t.party(m)?.role??``}`}`,"data-seq":f,"data-id":e.id,children:[i&&c(nt,{}),!i&&!_&&c(N,{name:t.party(m)?.nick??``,highlighted:!0}),c(`div`,{class:`what ${b&&!n?`picture`:`file`}`,children:[i?c(`b`,{children:i}):c(co,{label:a,by:m,model:t}),n?c(`p`,{class:`soft`,children:r(`file.gone`,{file:E(l)})}):b?c(ds,{seq:f,name:l,model:t,onError:()=>v.value=!0}):c(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[c(g,{size:`large`}),c(`span`,{class:`cut`,dir:`auto`,children:l}),c(`span`,{class:`soft`,children:w(u)}),t.files&&c(ne,{}),t.files&&c(`span`,{class:`unseen`,children:r(`file.save`)})]}),s,v.value&&!n&&c(`p`,{class:`trouble`,children:r(`file.trouble`)})]}),c(`span`,{class:`at`,children:[_&&!i&&!n&&c(os,{seq:f,model:t}),c(`time`,{dateTime:h,title:S(h),children:p(h)}),!n&&t.files?.through===``&&(_||o)&&c(ec,{seq:f,name:l,model:t})]})]})}
function ds({seq:e,name:t,model:n,onError:i}){let a=A(``)
,o=A(0)
,s=t=>n.files?.link(e,t).then(e=>a.value=e.url,i)
;M(()=>void s(!1),[e]);
let l=t=>{if(t.button>1)return;t.preventDefault();
let r=window.open(`about:blank`)
;r&&(r.opener=null),n.files?.link(e,!0).then(e=>r?r.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{r?.close(),i()
})
}
,u=()=>n.files?.link(e).then(e=>a.value=e.url,()=>{})
;return c(`a`,{href:a.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:l,onAuxClick:l,onPointerEnter:u,onFocus:u,"aria-label":r(`file.open`,{file:E(t)}),children:c(`img`,{src:a.value||void 0,alt:t,onLoad:()=>o.value=0,onError:()=>{a.value&&(o.value+=1,o.value>1?i():s(!0))
}})})}
function ec({seq:e,name:t,model:n}){let i=A(!1)
,a=()=>i.value=!1
;return c(D,{children:[c(T,{bare:!0,small:!0,iconLabel:r(`file.options`,{file:E(t)}),icon:rt,"aria-expanded":i.value,onClick:()=>i.value=!i.value}),i.value&&c(T,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(a),children:r(`file.sure`)})]})}
var tc=e(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(tc.value).getDate()&&(tc.value=Date.now())
},3e4);
function nc({at:e}){return c(`p`,{class:`day`,children:t(e,tc.value)})}
var Y=e=>`e${e.seq}`
;function rc(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=ic(s,t,n,a)
;e&&(o&&x(J(o),J(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:J(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),ac(i.at(-1),e),i.push(e),o=s)
}return i}
function ic(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:Y(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:Y(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:Y(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:Y(e),event:e,text:i}}
function ac(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var X=120
,oc=80
;function sc({model:e,events:t=e.events,Row:n=cc,fold:i=e=>e,limit:a,describe:o=ea,whisper:s,author:l,original:u,customer:d,unread:f,pinned:p=0,id:m,before:h,children:g}){let _=j(null)
,v=j(!0)
,y=j(0)
,b=j(0)
,x=A(X)
,ee=O(()=>ae(()=>(e.parties.value,i(rc(t.value,{model:e,describe:t=>o(t,e),unread:f})))),[e,t,o,f])
,S=O(()=>ae(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,C=ee.value.slice(-x.value-p)
,w=C.length<ee.value.length
,te=()=>{let{current:e}=_
;e&&v.current&&!p&&(e.scrollTop=Math.max(e.scrollTop,a?.(e)??e.scrollHeight))
}
,T=()=>{let{current:e}=_
;e&&w&&(b.current=e.scrollHeight-e.scrollTop,x.value+=X)
}
;return k(()=>{_.current&&b.current&&(_.current.scrollTop=_.current.scrollHeight-b.current),b.current=0
},[x.value]),k(()=>{S&&(v.current=!0)
},[S]),k(te),k(()=>void ar(),[]),M(()=>{let{current:e}=_
;if(!e)return;let t=new ResizeObserver(te)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[p]),c(`section`,{class:`roll`,ref:_,onScroll:()=>{let{current:e}=_
;if(!e)return;let t=e.scrollTop<y.current
;y.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<oc
;v.current=n||v.current&&!t,e.scrollTop<oc?T():v.current&&x.value>X&&(x.value=X)
},tabIndex:0,role:`group`,"aria-label":r(`talk.messages`),children:c(`div`,{class:l?`flow authored`:`flow`,children:[w&&c(`button`,{type:`button`,class:`button bare earlier`,onClick:T,children:r(`talk.earlier`)}),!w&&h,c(`div`,{class:`log`,id:m,role:`log`,"aria-label":r(`talk.messages`),"aria-relevant":`additions`,children:C.map(t=>c(n,{row:t,model:e,whisper:s,author:l,original:u,customer:d},t.key))}),g]})})}
function cc({row:e,model:t,whisper:n,author:i,original:a,customer:o}){switch(e.kind){case`day`:return c(nc,{at:e.at});case`new`:return c(`p`,{class:`fresh`,children:r(`talk.new`)});case`line`:return c(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return c(cs,{event:e.event,model:t});case`file`:return c(us,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:i?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return c(as,{row:e,model:t,customer:o,whisper:n?.(e,t)??null,author:i?.(e.event,t),original:a})}}
var lc=(e,t)=>{if(e.type===`joined`&&e.party.audience!==`all`)return o(`event.joinedHidden`,{name:q(e.party)});switch(e.type){case`queued`:return o(`event.queued`,{queue:e.queue});case`offered`:return o(`event.offered`,{agent:e.agent});case`assigned`:return o(`event.assigned`,{agent:e.agent});case`concluded`:return o(`event.concluded`,{agent:e.agent});case`transferred`:return o(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return o(`event.disposition`,{code:e.code});case`data`:return o(`event.data`,{data:dc(e.set)});case`idle_alert`:return o(`event.idle`);case`stopped`:return o(`event.stopped`);default:return e.type,ea(e,t)}}
;function uc(e){let t=at(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?o(`event.customerData`,{name:E(t)}):t}
var dc=(e={})=>Object.entries(e).map(([e,t])=>`${uc(e)} = ${E(String(t))}`).join(`, `)
,el=e=>o(`talk.original`,{time:p(e)})
;function tl(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?E(e.by_staff?C(r):r):q(n)
;return e.type===`note`?n||r?o(`event.toColleagues`,{name:i}):o(`event.note`):typeof e.audience==`object`?o(`event.toOne`,{name:i,only:q(t.party(e.audience.only))}):e.audience===`staff`?o(`event.toColleagues`,{name:i}):e.audience===`supervisors`?o(`event.toSupervisors`,{name:i}):null}
function nl([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var rl=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function il(e,t){switch(e.type){case`identified`:return ul(e,t);case`consult_requested`:{let n=Q(e,t)
,r=o(`event.invited.${e.mode}`,{from:n,to:Z(e.target)})
;return e.note?`${r}: ${E(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return sl(e,t)?.mode===`consult`?o(`event.consultBegan`,{name:C(e.agent)}):null;case`consult_ended`:return eu(e,t);case`parked`:{let t=o(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:et(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${v(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:e.why===`due`?o(`event.unparked.${al(e,t)}`):o(e.why===`message`?`event.unparked.message`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?o(`event.assigned`,{agent:C(e.assignee)}):o(`event.inInbox`);case`seen`:return null;case`completing`:return o(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?o(`event.undone`,{name:Q(e,t)}):o(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:o(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${f(e)}`),...e.removed.map(e=>`−${f(e)}`)]
;return o(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`rule_applied`:{let t=rl.filter(t=>e.skipped.includes(t)).map(e=>st(`event.skipped.${e}`))
;return st(t.length?`event.ruleSkipped`:`event.rule`,{title:E(e.title),skipped:t.join(`, `)})}case`action`:return e.step===`started`?null:a(e.action);case`reply_deadline_missed`:return o(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?o(`event.followedUp`):o(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,ol(e,t)}}
function al({seq:e,at:t},n){let r=n.events.peek().filter(t=>t.seq<e)
,i=r.findLast(({type:e})=>e===`parked`)
;if(i?.type===`parked`&&Date.parse(i.due)<=Date.parse(t))return`due`;let a=e=>e.type===`delivery_recorded`?e.outcome===`failed`:e.type===`delivery_status`&&e.status===`failed`
;return r.some(e=>e.at===t&&a(e))?`failed`:`related`}
function ol(e,t){if(e.type===`data`&&`system.returned_wait`in e.set)return o(`event.waitsAgain`);if(e.type===`assigned`&&e.via)return o(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:C(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&cl(e,t))||e.type===`joined`&&ll(e.party,t)||e.type===`left`&&ll(t.party(e.party),t))return null}
var Z=e=>E(`agent`in e?C(e.agent):P(e.queue))
;function Q({by:e,by_staff:t,by_integration:n},r){return E(r.party(e)?.nick||(t?C(t):n)||o(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var sl=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,cl=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,ll=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function ul(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:o(`event.relinked`):o(e.verified?`event.identifiedVerified`:`event.identified`)}
var dl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function eu(e,t){let n=sl(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?o(`event.consultEnded`,{name:C(r.agent)}):null:o(dl[e.why]??`event.invitationCancelled`,{name:Z(n.target)})}
var tu=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function nu(e,t){switch(e.type){case`queued`:return{...e,queue:P(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:C(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:re(n.step,tu(t))}}:{...e,to:`agent`in n?{agent:C(n.agent)}:{queue:P(n.queue)}}}case`disposition`:return{...e,code:n(e.code)};default:return e}}
var ru=[`offered`,`assigned`]
,iu=(e,t)=>{if([`joined`,`left`,`closed`].includes(e.type)&&nl(t.events.peek()))return e.type===`closed`?o(`event.importedEnd`):null;let n=il(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?ee(e.set):e.type===`data`&&e.set?.[`system.knowledge`]?null:e.type===`data`&&Number(e.set?.[`system.returned_wait`])<Date.parse(e.at)?o(`event.waitReturned`):ru.includes(e.type)?null:lc(nu(e,t),t):n}
;function au({events:e}){let[t]=e.peek()
;return o(t?.type===`created`&&t.forwarded_from?`role.recipient`:`role.customer`)}
function ou({by:e,by_staff:t,by_integration:n},r){let i=r.parties.value.get(e??0)
,a=i?.role??(t?`agent`:n?`integration`:`flow`)
,s=i?.nick||(t?C(t):n)
,c=a!==`flow`&&(a!==`customer`||de(s))
,l=a===`customer`?au(r):o(`role.${a}`)
;return[c&&s&&E(s),l].filter(Boolean).join(` · `)}
async function su(e,t=``){return(await h(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var cu=(e,t)=>new _({session:e,store:new se(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===le.peek()?.agent,token:()=>le.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function lu(e,t=``){let n=await su(e,t)
,r=cu(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var uu=12
;function du({label:e,addLabel:t,tags:n,available:r,onChange:a,onCreate:l,id:d}){let p=A(``)
,m=r.filter(e=>!n.includes(e)).map(e=>({value:e,label:f(e)}))
,h=a&&(m.length>0||l)
;if(n.length===0&&!h)return null;let g=s(m,p.value).slice(0,uu)
,_=r.map(e=>({value:e,label:f(e)}))
,v=l&&!i(_,p.value.trim())?p.value.trim():``
,y=(e,t)=>{(e||v)&&(t.closest(`[popover]`)?.hidePopover(),p.value=``,e?a?.({add:[e]}):l?.(v))
}
;return c(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>c(`span`,{class:`chip`,children:[f(e),a&&c(`button`,{type:`button`,"aria-label":o(`tags.remove`,{tag:f(e)}),onClick:()=>a({remove:[e]}),children:c(F,{size:`small`})})]},e)),h&&c(u,{...d?{id:d}:{},label:t,icon:oe,worded:!0,children:[c(`input`,{class:`field`,"aria-label":o(`tags.find`),placeholder:o(`tags.find`),value:p.value,onInput:({currentTarget:e})=>p.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),y(s(m,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),g.map(({value:e,label:t})=>c(T,{bare:!0,small:!0,onClick:({currentTarget:t})=>y(e,t),children:t},e)),v&&c(T,{bare:!0,small:!0,onClick:({currentTarget:e})=>y(void 0,e),children:o(`tags.create`,{tag:v})}),g.length===0&&!v&&c(`p`,{class:`soft`,children:o(`choose.none`)})]})]})}
export{li as A,ua as C,ca as D,la as E,cr as F,z as I,en as L,U as M,lr as N,aa as O,ar as P,I as R,to as S,oa as T,us as _,ou as a,ao as b,Q as c,uc as d,el as f,rc as g,cc as h,cu as i,H as j,q as k,Z as l,sc as m,su as n,au as o,tl as p,lu as r,iu as s,du as t,nl as u,ns as v,J as w,ro as x,so as y,ut as z};