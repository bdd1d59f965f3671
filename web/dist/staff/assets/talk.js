import{$r as e,Br as t,Dn as n,E as r,En as i,Er as a,Et as o,F as s,Fr as c,Ft as l,Gr as u,Hn as d,Hr as f,It as p,Jn as m,Jt as h,K as g,Kn as _,Lt as v,Mr as y,Nr as b,P as x,Pr as S,Rr as C,Rt as ee,Tt as w,Ut as te,Vn as ne,Xn as re,Xt as ie,Yr as T,_n as ae,ai as E,j as oe,jt as se,kr as D,li as O,ni as k,nr as ce,oi as A,pi as le,qn as j,qt as ue,rn as de,ti as et,ui as M,un as tt,vr as nt,wt as N,xn as rt,yr as it,zr as at,zt as P}from"./shared.js";function ot({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function st(e,{picked:t=[],values:n={}}){let r=ot(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var ct=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function F(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function lt(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
function ut(e){return e.key===`Enter`&&!e.shiftKey&&!e.isComposing&&e.keyCode!==229}
var dt=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,I=String.raw`\p{sc=Latin}\d`
,en=`[${I}-]{1,63}`
,tn=String.raw`[${I}][${I}._%+'-]{0,63}@(?:${en}\.){1,8}\p{sc=Latin}{2,24}`
,L=RegExp(`(${dt})|${tn}`,`giu`)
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
function R(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var cn=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,ln=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,un=e=>new URL(R(e)??`about:blank`).hostname.replace(/^www\./,``)
;function dn(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(tn,`gu`))?.some(e=>e!==o))return!0;let s=un(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&er(a).some(e=>typeof e!=`string`&&un(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(cn)??[]).some(e=>!ln.test(e)&&!`.${s}`.endsWith(`.${un(`https://${e}`)}`))}
function er(e){let t=[]
,n=0
;L.lastIndex=0;
for(let r=0
;r<an;r+=1){let r=L.exec(e)
;if(!r)break;let i=r[1]?sn(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:R(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,L.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var z=et(null)
,tr=8
,nr
;async function rr(){for(let e=0
;e<tr&&!z.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,nt).href
;try{z.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}nr=void 0
}
function ir(){return z.peek()?Promise.resolve():nr??=rr()}
function ar({href:e,dir:t,children:n}){return i(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function B({text:e}){let t=k(()=>er(e),[e])
;return i(M,{children:t.map((e,t)=>typeof e==`string`?e:i(ar,{href:e.href,dir:`ltr`,children:e.text},t))})}
function or(e,t=!1){if(typeof e==`string`)return t?e:i(B,{text:e});let{tag:n,children:r,value:a}=e
,o=n===`a`&&!t?R(e.href??``):null
;if(n===`hr`)return i(`hr`,{});if(o&&dn(H(e),o)){let t=i(ar,{href:o,dir:`ltr`,children:o.replace(/^mailto:/,``)})
;return[H(e),` (`,t,`)`]}let s=r.map(e=>or(e,t||o!==null))
;return o?i(ar,{href:o,children:s}):n===`a`?t||!e.href||e.href===H(e)?s:[s,` (${e.href})`]:le(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:a},s)}
function V({text:e,markdown:t}){let n=t?z.value?.parse:void 0
,r=k(()=>n?.(e)?.map(e=>or(e))??i(B,{text:e}),[e,n])
;return i(`div`,{class:`text`,dir:`auto`,children:r})}
var H=e=>typeof e==`string`?e:e.children.map(H).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,sr=e=>z.value?.parse(e)?.map(H).join(``).trim()??e
,cr=(e,t)=>z.value?.toMarkup?.(e,t)??e
;function lr({content:e,given:t,pick:n}){let{type:r,items:a,multiple:o,button:s}=e
,c=lt(a,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>i(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&i(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?o?i(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&W(()=>n({picked:t}))(e)
},children:[l(e=>i(`label`,{class:`reply`,children:[i(`input`,{type:`checkbox`,name:`picked`,value:e.id}),i(ur,{item:e})]},e.id)),i(w,{type:`submit`,primary:!0,children:s||f(`write.send`)})]}):i(`div`,{class:`rich`,children:l(e=>i(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e.id??``]})),children:[i(ur,{item:e}),i(tt,{mirror:!0})]},e.id))}):i(M,{children:l(e=>i(U,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var ur=({item:{title:e,text:t}})=>i(`span`,{class:`grow`,dir:`auto`,children:[i(`b`,{children:e}),t&&i(`span`,{class:`soft`,children:t})]})
;function U({item:e,isPicked:t}){return i(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&i(l,{size:`small`}),e.title]})}
var W=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function dr({content:e,pictures:t}){return i(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:a,url:o,file:s},c)=>i(`div`,{class:`slide`,children:[t&&i(ri,{url:a??(e.type===`media`?o:void 0)}),o?i(ni,{url:o,title:n||ti(o)}):i(ei,{title:n,file:s}),r&&i(`span`,{class:`soft`,dir:`auto`,children:i(B,{text:r})})]},c))})}
var ei=({title:e,file:t})=>i(`span`,{class:`row`,"data-file":t,children:[i(h,{}),i(`b`,{dir:`auto`,children:e})]})
,ti=e=>{let t=R(e)
;return t?new URL(t).host:e}
;function ni({url:e,title:t}){return/^https:\/\//i.test(e)?i(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[i(ie,{size:`small`}),i(`span`,{class:`grow`,dir:`auto`,children:t}),i(tt,{mirror:!0})]}):i(`span`,{dir:`auto`,children:t})}
function ri({url:e}){return!e||!/^https:\/\//i.test(e)?null:i(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ii={email:`email`,phone:`tel`,date:`date`}
,ai={email:`email`,phone:`tel`}
,oi=({at:e=``,minutes:t})=>t?`${C(e)} – ${C(Date.parse(e)+t*6e4)}`:C(e)
,si={quick_replies:lr,list:lr,time:function({content:e,given:t,pick:n}){return i(`div`,{class:`rich`,children:lt(e.items,({at:e=``})=>y(e)).map(([e,r])=>i(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[i(`b`,{class:`section`,children:e}),r.map(e=>n?i(`button`,{type:`button`,class:`reply`,title:c(e.at??``),onClick:W(()=>n({picked:[e.id??``]})),children:oi(e)},e.id):i(U,{item:{title:oi(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return i(`ul`,{class:`deck`,children:e.items.map(({title:e,text:a,image:o,actions:s=[]},c)=>i(`li`,{class:`slide`,children:[r&&i(ri,{url:o}),i(`b`,{dir:`auto`,children:e}),a&&i(`span`,{class:`soft`,dir:`auto`,children:i(B,{text:a})}),s.map(({id:e=``,title:r=``,url:a})=>a?i(ni,{url:a,title:r},r):n?i(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e]})),children:r},e):i(U,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},c))})},form:function({content:e,given:t,pick:n}){let{items:r,button:a}=e
;return n?i(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&W(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:a=!1,choices:s})=>i(o,{name:e,label:t,hint:n??(a?void 0:f(`form.optional`)),required:a,type:ii[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ai[r]??`on`,choices:r===`choice`?s?.map(e=>({value:e,label:e})):void 0,emptyLabel:f(`form.choose`)},e)),i(w,{type:`submit`,primary:!0,children:a||f(`write.send`)})]}):i(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>i(`div`,{children:[i(`dt`,{dir:`auto`,children:n}),i(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:dr,media:dr}
;function G({content:e,given:t,pick:n,pictures:r=!1}){let a=si[e.type]
;return a?i(a,{content:e,given:t,pick:n,pictures:r}):null}
function ci({event:e,model:t,customer:n}){let{content:r,seq:a}=e
;if(!r)return null;let o=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===a&&t!==`refused`)
,s=t.answers.value.get(a)??o?.frame.answer
;if(!n)return i(G,{content:r,given:s});let c=n===`over`||!!s||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>a&&e.type===`message`&&t.isMine(e.by))
;return c&&![`cards`,`link`,`media`].includes(r.type)?null:i(G,{content:r,given:s,pick:c?void 0:e=>n(st(r,e),{to:a,...e}),pictures:!0})}
var li={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function K(e){return u(e?.nick||f(`talk.someone`))}
var ui=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:f(e,{name:K(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return f(`talk.retracted`);case`closed`:return f(li[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?f(`talk.renamed`,{name:u(e.nick)}):e.kind===`file`?f(`talk.file`,{name:K(t.party(e.by)),file:u(e.name)}):(e.kind,null);default:return e.type,null}}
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
;function ra(e){let{draft:t,onSend:n,onTyping:r,onKey:a,before:o,after:s,focus:c}=e
,l=E(null)
,u=E(r)
;u.current=r;
let d=k(()=>new ta((e,t)=>u.current?.(e,t)),[])
,p=t.value
;A(()=>{let{current:e}=l
;e&&(e.value!==p&&(e.value=p),na||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[p]),O(()=>(c&&l.current?.focus(),()=>d.stop()),[]);
let m=()=>{let r=l.current?.value.trimEnd()??``
;(r.trim()||e.hasFiles)&&(t.value=``,d.stop(),n(r),l.current?.focus())
}
;return i(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),m()
},children:[o,i(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,readOnly:e.readOnly,dir:`auto`,"aria-label":e.label??f(`write.label`),placeholder:e.hint??f(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!a?.(e)&&ut(e)&&(e.preventDefault(),m())
}}),s??i(w,{type:`submit`,primary:!0,iconLabel:f(`write.send`),icon:rt,class:`send`})]})}
function ia(e){return e.type===`message`?q(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var aa={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,oa=({kind:e})=>aa[e]??!0
;function q({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function sa({model:e,low:t=!1,onFiles:n}){let r=e?.files
,a=E(null)
,o=!e||!!r?.limits.value?.allowed
,s=E(n)
;return s.current=n,O(()=>void r?.loadLimits(),[r]),O(()=>{let e=a.current?.closest(`section, dialog`)
;return e?ca(e,s):void 0},[r,o]),o?i(M,{children:[i(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(J(e)),e.value=``
}}),i(w,{bare:!0,small:t,class:`attach`,iconLabel:f(`file.send`),icon:v,onClick:()=>a.current?.click()})]}):null}
var J=e=>[...e?.files??[]]
;function ca(e,t){let n=new AbortController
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
function la({files:e,onRemove:n}){return i(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,r)=>i(`span`,{class:`chip`,children:[i(`bdi`,{class:`cut`,children:e.name}),t(e.size),i(w,{bare:!0,small:!0,icon:P,iconLabel:f(`file.cancel`,{file:u(e.name)}),onClick:()=>n(r)})]},r))})}
var ua=[410,413,415,422]
;function da({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?i(`div`,{class:`pending files`,role:`group`,"aria-label":f(`file.pending`),children:n.uploads.value.map(n=>i(eo,{upload:n,model:e,explain:t},n.id))}):null}
function eo({upload:{id:e,file:n,sent:r,audience:a,error:o},model:s,explain:c=at}){let l=u(n.name)
,d=()=>s.files?.cancel(e)
;return i(`div`,{class:`message mine last ${o?`refused`:`sending`} ${a===`all`?``:`hushed`}`,children:[i(`div`,{class:`what file`,children:[i(h,{size:`large`}),i(`span`,{class:`cut grow`,dir:`auto`,children:n.name}),!o&&i(w,{bare:!0,small:!0,class:`drop`,iconLabel:f(`file.cancel`,{file:l}),icon:P,onClick:d}),!o&&i(`progress`,{max:n.size||1,value:r,"aria-label":f(`file.progress`,{file:l})})]}),o?i(`div`,{class:`why`,role:`alert`,children:[i(`p`,{children:c(o)}),!ua.includes(o.status??0)&&i(w,{onClick:()=>s.files?.retry(e),children:f(`file.again`)}),i(w,{bare:!0,onClick:d,children:f(`talk.throwAway`)})]}):i(`span`,{class:`at`,children:n.size>0&&f(`file.sent`,{sent:t(r),all:t(n.size)})})]})}
function to({model:e,onEdit:t,explain:n=at,describeWrite:r=()=>``,actions:a,id:o}){let s=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return i(`div`,{class:`pending`,id:o,role:`group`,"aria-label":f(`talk.pending`),children:s.map(o=>{let s=o.frame.text??r(o)
,c=o.state===`refused`
;return i(`div`,{class:`message mine last ${o.state}`,"data-id":o.frame.id,children:[i(`div`,{class:`what`,...c?{tabIndex:0}:{},children:i(`p`,{class:`text`,dir:`auto`,children:i(B,{text:o.frame.content?F(s,o.frame.content):s})})}),c?i(no,{entry:o,reason:n(o.refusal??{},o),model:e,onEdit:t}):i(`span`,{class:`at state`,children:[i(ee,{size:`small`}),f(`talk.sending`)]}),a?.(o)]},o.frame.id)})})}
function no({entry:e,reason:t,model:n,onEdit:r}){return i(`div`,{class:`why`,role:`alert`,children:[i(`p`,{children:t}),e.frame.text!==void 0&&i(w,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:f(`talk.takeBack`)}),i(w,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:f(`talk.throwAway`)})]})}
function ro({model:e}){return i(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return i(`div`,{class:`message theirs last`,children:[i(N,{name:r?.nick??``,highlighted:r?.role!==`customer`}),i(`div`,{class:`what`,children:[i(`span`,{class:`unseen`,children:f(`talk.typing`,{name:K(r)})}),n?i(`span`,{class:`preview`,dir:`auto`,children:n}):i(`span`,{class:`dots`,"aria-hidden":`true`,children:[i(`i`,{}),i(`i`,{}),i(`i`,{})]})]})]},t)})})}
function io({label:e,by:t,model:n}){return e?i(`p`,{class:`author`,children:e}):i(`span`,{class:`unseen`,children:[n.isMine(t)?f(`talk.you`):K(n.parties.value.get(t??0)),`: `]})}
var ao=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function oo(e){let t=e.split(`

`)
,n=[]
;for(;ao.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var so=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function co({text:e}){let t=e=>i(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>i(`td`,{children:i(B,{text:e})},t))})
;return i(`div`,{class:`text`,dir:`auto`,children:e.split(so).map((e,n)=>n%2==1&&/\S\t/.test(e)?i(`table`,{children:i(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):i(B,{text:e},n))})}
function lo({event:e,model:t,original:n,shown:r=e.text}){let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=a?a.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?oo(l):[l,``]
;return i(M,{children:[c&&!s?i(co,{text:l}):i(V,{text:d,markdown:s}),f&&i(V,{text:f,markdown:!1}),a&&i(`p`,{class:`original`,children:n(a.until)})]})}
var uo=({at:e})=>i(`time`,{dateTime:e,title:c(e),children:C(e)})
;function es({row:e,model:t,customer:n,whisper:r,author:a,original:o}){let{event:s,mine:c,last:l}=e
;if(r!==null)return i(ns,{event:s,to:r,model:t,original:o});let u=t.parties.value.get(s.by??0)
,d=s.type===`message`?s.content:void 0
,f=s.type===`message`&&i(ci,{event:s,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=c?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return i(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":s.seq,"data-id":s.id,children:[!c&&(l?i(N,{name:u?.nick??``,highlighted:!p,...p?{icon:se}:{}}):i(`span`,{class:`face none`})),i(`div`,{class:`what`,children:[i(io,{label:a,by:s.by,model:t}),i(lo,{event:s,model:t,original:o,shown:d?F(s.text,d):q(s)}),!n&&f]}),n&&f,i(`span`,{class:`at`,children:[c&&i(ts,{seq:s.seq,model:t}),i(uo,{at:s.at})]})]})}
function ts({seq:e,model:t}){let n=t.read.value>=e
;return i(M,{children:[i(n?p:l,{size:`small`}),i(`span`,{class:`mark`,children:f(n?`talk.read`:`talk.sent`)})]})}
function ns({event:e,to:t,...n}){return i(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[i(ue,{}),i(`div`,{class:`what`,children:[i(`b`,{children:t}),i(lo,{event:e,...n})]}),i(`span`,{class:`at`,children:i(uo,{at:e.at})})]})}
function rs({event:e,model:t}){let{url:n}=e
;return i(`p`,{class:`event`,"data-seq":e.seq,children:[f(`talk.shared`,{name:t.isMine(e.by)?f(`talk.you`):K(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?i(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):i(`span`,{dir:`auto`,children:n})]})}
var is=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function as({event:e,model:n,isGone:r,whisper:a,author:o,isStaff:s,children:l}){let{name:d,bytes:p,mime:m,seq:g,by:_,at:v}=e
,y=n.isMine(_)
,b=T(!1)
,x=()=>n.files?.link(g,!0).then(({url:e})=>{b.value=!1,location.assign(`${e}?download=1`)
},()=>b.value=!0)
,S=is.includes(m)&&!!n.files&&!b.value
;return i(`div`,{class:`message shared last ${a?`whisper`:y?`mine`:`theirs ${n.party(_)?.role??``}`}`,"data-seq":g,"data-id":e.id,children:[a&&i(ue,{}),!a&&!y&&i(N,{name:n.party(_)?.nick??``,highlighted:!0}),i(`div`,{class:`what ${S&&!r?`picture`:`file`}`,children:[a?i(`b`,{children:a}):i(io,{label:o,by:_,model:n}),r?i(`p`,{class:`soft`,children:f(`file.gone`,{file:u(d)})}):S?i(os,{seq:g,name:d,model:n,onError:()=>b.value=!0}):i(`button`,{type:`button`,class:`open`,onClick:x,disabled:!n.files,children:[i(h,{size:`large`}),i(`span`,{class:`cut`,dir:`auto`,children:d}),i(`span`,{class:`soft`,children:t(p)}),n.files&&i(te,{}),n.files&&i(`span`,{class:`unseen`,children:f(`file.save`)})]}),l,b.value&&!r&&i(`p`,{class:`trouble`,children:f(`file.trouble`)})]}),i(`span`,{class:`at`,children:[y&&!a&&!r&&i(ts,{seq:g,model:n}),i(`time`,{dateTime:v,title:c(v),children:C(v)}),!r&&n.files?.through===``&&(y||s)&&i(ss,{seq:g,name:d,model:n})]})]})}
function os({seq:e,name:t,model:n,onError:r}){let a=T(``)
,o=T(0)
,s=t=>n.files?.link(e,t).then(e=>a.value=e.url,r)
;O(()=>void s(!1),[e]);
let c=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>a.value=e.url,()=>{})
;return i(`a`,{href:a.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:c,onAuxClick:c,onPointerEnter:l,onFocus:l,"aria-label":f(`file.open`,{file:u(t)}),children:i(`img`,{src:a.value||void 0,alt:t,onLoad:()=>o.value=0,onError:()=>{a.value&&(o.value+=1,o.value>1?r():s(!0))
}})})}
function ss({seq:e,name:t,model:n}){let r=T(!1)
,a=()=>r.value=!1
;return i(M,{children:[i(w,{bare:!0,small:!0,iconLabel:f(`file.options`,{file:u(t)}),icon:de,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&i(w,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(a),children:f(`file.sure`)})]})}
var Y=et(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(Y.value).getDate()&&(Y.value=Date.now())
},3e4);
function cs({at:e}){return i(`p`,{class:`day`,children:y(e,Y.value)})}
var X=e=>`e${e.seq}`
;function ls(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=us(s,t,n,a)
;e&&(o&&S(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),ds(i.at(-1),e),i.push(e),o=s)
}return i}
function us(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function ds(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,ec=80
;function tc({model:t,events:n=t.events,Row:r=nc,fold:a=e=>e,describe:o=ui,whisper:s,author:c,original:l,customer:u,unread:d,pinned:p=0,id:m,children:h}){let g=E(null)
,_=E(!0)
,v=E(0)
,y=E(0)
,b=T(Z)
,x=k(()=>e(()=>(t.parties.value,a(ls(n.value,{model:t,describe:e=>o(e,t),unread:d})))),[t,n,o,d])
,S=k(()=>e(()=>t.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[t]).value
,C=x.value.slice(-b.value-p)
,ee=C.length<x.value.length
,w=()=>{let{current:e}=g
;e&&_.current&&!p&&(e.scrollTop=e.scrollHeight)
}
,te=()=>{let{current:e}=g
;e&&ee&&(y.current=e.scrollHeight-e.scrollTop,b.value+=Z)
}
;return A(()=>{g.current&&y.current&&(g.current.scrollTop=g.current.scrollHeight-y.current),y.current=0
},[b.value]),A(()=>{S&&(_.current=!0)
},[S]),A(w),A(()=>void ir(),[]),O(()=>{let{current:e}=g
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[p]),i(`section`,{class:`roll`,ref:g,onScroll:()=>{let{current:e}=g
;if(!e)return;let t=e.scrollTop<v.current
;v.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ec
;_.current=n||_.current&&!t,e.scrollTop<ec?te():_.current&&b.value>Z&&(b.value=Z)
},tabIndex:0,role:`group`,"aria-label":f(`talk.messages`),children:i(`div`,{class:c?`flow authored`:`flow`,children:[ee&&i(`button`,{type:`button`,class:`button bare earlier`,onClick:te,children:f(`talk.earlier`)}),i(`div`,{class:`log`,id:m,role:`log`,"aria-label":f(`talk.messages`),"aria-relevant":`additions`,children:C.map(e=>i(r,{row:e,model:t,whisper:s,author:c,original:l,customer:u},e.key))}),h]})})}
function nc({row:e,model:t,whisper:n,author:r,original:a,customer:o}){switch(e.kind){case`day`:return i(cs,{at:e.at});case`new`:return i(`p`,{class:`fresh`,children:f(`talk.new`)});case`line`:return i(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return i(rs,{event:e.event,model:t});case`file`:return i(as,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return i(es,{row:e,model:t,customer:o,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:a})}}
var rc=(e,t)=>{switch(e.type){case`queued`:return D(`event.queued`,{queue:e.queue});case`offered`:return D(`event.offered`,{agent:e.agent});case`assigned`:return D(`event.assigned`,{agent:e.agent});case`concluded`:return D(`event.concluded`,{agent:e.agent});case`transferred`:return D(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return D(`event.disposition`,{code:e.code});case`data`:return D(`event.data`,{data:ac(e.set)});case`idle_alert`:return D(`event.idle`);case`stopped`:return D(`event.stopped`);default:return e.type,ui(e,t)}}
;function ic(e){let t=a(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?D(`event.customerData`,{name:u(t)}):t}
var ac=(e={})=>Object.entries(e).map(([e,t])=>`${ic(e)} = ${u(String(t))}`).join(`, `)
,oc=e=>D(`talk.original`,{time:C(e)})
;function sc(e,t){let r=t.party(e.by)
,i=e.by_staff??e.by_integration
,a=!r&&i?u(e.by_staff?n(i):i):K(r)
;return e.type===`note`?r||i?D(`event.toColleagues`,{name:a}):D(`event.note`):typeof e.audience==`object`?D(`event.toOne`,{name:a,only:K(t.party(e.audience.only))}):e.audience===`staff`?D(`event.toColleagues`,{name:a}):e.audience===`supervisors`?D(`event.toSupervisors`,{name:a}):null}
function cc(e,t){switch(e.type){case`identified`:return nl(e,t);case`consult_requested`:{let n=Q(e,t)
,r=D(`event.invited.${e.mode}`,{from:n,to:uc(e.target)})
;return e.note?`${r}: ${u(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return dc(e,t)?.mode===`consult`?D(`event.consultBegan`,{name:n(e.agent)}):null;case`consult_ended`:return il(e,t);case`parked`:{let t=D(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:b(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${m(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:D(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?D(`event.assigned`,{agent:n(e.assignee)}):D(`event.inInbox`);case`seen`:return null;case`completing`:return D(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?D(`event.undone`,{name:Q(e,t)}):D(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:D(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${j(e)}`),...e.removed.map(e=>`−${j(e)}`)]
;return D(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`reply_deadline_missed`:return D(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?D(`event.followedUp`):D(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,lc(e,t)}}
function lc(e,t){if(e.type===`assigned`&&e.via)return D(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:n(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&el(e,t))||e.type===`joined`&&tl(e.party,t)||e.type===`left`&&tl(t.party(e.party),t))return null}
var uc=e=>u(`agent`in e?n(e.agent):ne(e.queue))
;function Q({by:e,by_staff:t,by_integration:r},i){return u(i.party(e)?.nick||(t?n(t):r)||D(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var dc=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,el=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,tl=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function nl(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:D(`event.relinked`):D(e.verified?`event.identifiedVerified`:`event.identified`)}
var rl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function il(e,t){let r=dc(e,t)
;if(!r||e.why===`assigned`||e.why===`replaced`)return null;let i=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return i?r.mode===`consult`?D(`event.consultEnded`,{name:n(i.agent)}):null:D(rl[e.why]??`event.invitationCancelled`,{name:uc(r.target)})}
var al=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function ol(e,t){switch(e.type){case`queued`:return{...e,queue:ne(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:n(e.agent)};case`transferred`:{let{to:r}=e
;return`step`in r?{...e,to:{step:_(r.step,al(t))}}:{...e,to:`agent`in r?{agent:n(r.agent)}:{queue:ne(r.queue)}}}case`disposition`:return{...e,code:d(e.code)};default:return e}}
var sl=[`offered`,`assigned`]
,cl=(e,t)=>{let n=cc(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?oe(e.set):e.type===`data`&&e.set?.[`system.knowledge`]?null:e.type===`data`&&e.set?.[`system.returned_wait`]?D(`event.waitReturned`):sl.includes(e.type)?null:rc(ol(e,t),t):n}
;function ll({events:e}){let[t]=e.peek()
;return D(t?.type===`created`&&t.forwarded_from?`role.recipient`:`role.customer`)}
function ul({by:e,by_staff:t,by_integration:r},i){let a=i.parties.value.get(e??0)
,o=a?.role??(t?`agent`:r?`integration`:`flow`)
,s=a?.nick||(t?n(t):r)
,c=o!==`flow`&&(o!==`customer`||x(s))
,l=o===`customer`?ll(i):D(`role.${o}`)
;return[c&&s&&u(s),l].filter(Boolean).join(` · `)}
async function dl(e,t=``){return(await re(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var eu=(e,t)=>new g({session:e,store:new it(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===ce.peek()?.agent,token:()=>ce.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function tu(e,t=``){let n=await dl(e,t)
,r=eu(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var nu=12
;function ru({label:e,addLabel:t,tags:n,available:a,onChange:o,id:c}){let l=T(``)
,u=a.filter(e=>!n.includes(e)).map(e=>({value:e,label:j(e)}))
,d=o&&u.length>0
;if(n.length===0&&!d)return null;let f=r(u,l.value).slice(0,nu)
,p=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),l.value=``,o?.({add:[e]}))
}
;return i(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>i(`span`,{class:`chip`,children:[j(e),o&&i(`button`,{type:`button`,"aria-label":D(`tags.remove`,{tag:j(e)}),onClick:()=>o({remove:[e]}),children:i(P,{size:`small`})})]},e)),d&&i(s,{...c?{id:c}:{},label:t,icon:ae,worded:!0,children:[i(`input`,{class:`field`,"aria-label":D(`tags.find`),placeholder:D(`tags.find`),value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),p(r(u,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),f.map(({value:e,label:t})=>i(w,{bare:!0,small:!0,onClick:({currentTarget:t})=>p(e,t),children:t},e)),f.length===0&&i(`p`,{class:`soft`,children:D(`choose.none`)})]})]})}
export{ir as A,oa as C,B as D,G as E,ut as M,F as N,V as O,ct as P,q as S,K as T,to as _,ul as a,sa as b,uc as c,sc as d,tc as f,ro as g,as as h,eu as i,sr as j,cr as k,ic as l,ls as m,dl as n,ll as o,nc as p,tu as r,cl as s,ru as t,oc as u,da as v,ra as w,ia as x,la as y};