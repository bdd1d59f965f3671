import{Ar as e,Br as t,D as n,Dn as r,Dr as i,E as a,En as o,Et as s,F as c,Fr as l,Ft as u,Hn as d,Ir as f,It as p,Jn as m,Jt as h,K as g,Kr as _,Lt as v,N as y,Nr as b,On as x,Pr as ee,Rt as S,Tt as C,Un as te,Ur as w,Ut as ne,Vr as T,Xr as E,Xt as re,Yn as ie,Zn as ae,_n as oe,br as se,di as D,ei as ce,j as le,jt as ue,mi as de,ni as et,oi as O,qn as tt,qt as nt,ri as k,rn as rt,rr as it,si as A,ui as j,un as at,wt as M,xn as ot,yr as st,zr as N,zt as P}from"./shared.js";import{i as ct}from"./macros.js";function lt({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ut(e,{picked:t=[],values:n={}}){let r=lt(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var dt=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function F(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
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
,I=String.raw`\p{sc=Latin}\d`
,rn=`[${I}-]{1,63}`
,an=String.raw`[${I}][${I}._%+'-]{0,63}@(?:${rn}\.){1,8}\p{sc=Latin}{2,24}`
,on=RegExp(`(${nn})|${an}`,`giu`)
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
,nr=e=>new URL(L(e)??`about:blank`).hostname.replace(/^www\./,``)
;function rr(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(an,`gu`))?.some(e=>e!==o))return!0;let s=nr(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&ir(a).some(e=>typeof e!=`string`&&nr(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(er)??[]).some(e=>!tr.test(e)&&!`.${s}`.endsWith(`.${nr(`https://${e}`)}`))}
function ir(e){let t=[]
,n=0
;on.lastIndex=0;
for(let r=0
;r<ln;r+=1){let r=on.exec(e)
;if(!r)break;let i=r[1]?dn(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:L(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,on.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var R=et(null)
,ar=8
,or
;async function sr(){for(let e=0
;e<ar&&!R.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,st).href
;try{R.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}or=void 0
}
function cr(){return R.peek()?Promise.resolve():or??=sr()}
function z({href:e,dir:t,children:n}){return o(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function B({text:e}){let t=k(()=>ir(e),[e])
;return o(D,{children:t.map((e,t)=>typeof e==`string`?e:o(z,{href:e.href,dir:`ltr`,children:e.text},t))})}
function lr(e,t=!1){if(typeof e==`string`)return t?e:o(B,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?L(e.href??``):null
;if(n===`hr`)return o(`hr`,{});if(a&&rr(H(e),a)){let t=o(z,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[H(e),` (`,t,`)`]}let s=r.map(e=>lr(e,t||a!==null))
;return a?o(z,{href:a,children:s}):n===`a`?t||!e.href||e.href===H(e)?s:[s,` (${e.href})`]:de(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},s)}
function V({text:e,markdown:t}){let n=t?R.value?.parse:void 0
,r=k(()=>n?.(e)?.map(e=>lr(e))??o(B,{text:e}),[e,n])
;return o(`div`,{class:`text`,dir:`auto`,children:r})}
var H=e=>typeof e==`string`?e:e.children.map(H).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ur=e=>R.value?.parse(e)?.map(H).join(``).trim()??e
,dr=(e,t)=>R.value?.toMarkup?.(e,t)??e
;function ei({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:s}=e
,c=en(i,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>o(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&o(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?o(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&W(()=>n({picked:t}))(e)
},children:[l(e=>o(`label`,{class:`reply`,children:[o(`input`,{type:`checkbox`,name:`picked`,value:e.id}),o(ti,{item:e})]},e.id)),o(C,{type:`submit`,primary:!0,children:s||w(`write.send`)})]}):o(`div`,{class:`rich`,children:l(e=>o(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e.id??``]})),children:[o(ti,{item:e}),o(at,{mirror:!0})]},e.id))}):o(D,{children:l(e=>o(U,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var ti=({item:{title:e,text:t}})=>o(`span`,{class:`grow`,dir:`auto`,children:[o(`b`,{children:e}),t&&o(`span`,{class:`soft`,children:t})]})
;function U({item:e,isPicked:t}){return o(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&o(u,{size:`small`}),e.title]})}
var W=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ni({content:e,pictures:t}){return o(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:s},c)=>o(`div`,{class:`slide`,children:[t&&o(oi,{url:i??(e.type===`media`?a:void 0)}),a?o(ai,{url:a,title:n||ii(a)}):o(ri,{title:n,file:s}),r&&o(`span`,{class:`soft`,dir:`auto`,children:o(B,{text:r})})]},c))})}
var ri=({title:e,file:t})=>o(`span`,{class:`row`,"data-file":t,children:[o(h,{}),o(`b`,{dir:`auto`,children:e})]})
,ii=e=>{let t=L(e)
;return t?new URL(t).host:e}
;function ai({url:e,title:t}){return/^https:\/\//i.test(e)?o(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[o(re,{size:`small`}),o(`span`,{class:`grow`,dir:`auto`,children:t}),o(at,{mirror:!0})]}):o(`span`,{dir:`auto`,children:t})}
function oi({url:e}){return!e||!/^https:\/\//i.test(e)?null:o(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var si={email:`email`,phone:`tel`,date:`date`}
,ci={email:`email`,phone:`tel`}
,li=({at:e=``,minutes:t})=>t?`${N(e)} – ${N(Date.parse(e)+t*6e4)}`:N(e)
,ui={quick_replies:ei,list:ei,time:function({content:e,given:t,pick:n}){return o(`div`,{class:`rich`,children:en(e.items,({at:e=``})=>b(e)).map(([e,r])=>o(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[o(`b`,{class:`section`,children:e}),r.map(e=>n?o(`button`,{type:`button`,class:`reply`,title:f(e.at??``),onClick:W(()=>n({picked:[e.id??``]})),children:li(e)},e.id):o(U,{item:{title:li(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return o(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:s=[]},c)=>o(`li`,{class:`slide`,children:[r&&o(oi,{url:a}),o(`b`,{dir:`auto`,children:e}),i&&o(`span`,{class:`soft`,dir:`auto`,children:o(B,{text:i})}),s.map(({id:e=``,title:r=``,url:i})=>i?o(ai,{url:i,title:r},r):n?o(`button`,{type:`button`,class:`reply`,onClick:W(()=>n({picked:[e]})),children:r},e):o(U,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},c))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?o(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&W(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>o(s,{name:e,label:t,hint:n??(i?void 0:w(`form.optional`)),required:i,type:si[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ci[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:w(`form.choose`)},e)),o(C,{type:`submit`,primary:!0,children:i||w(`write.send`)})]}):o(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>o(`div`,{children:[o(`dt`,{dir:`auto`,children:n}),o(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ni,media:ni}
;function G({content:e,given:t,pick:n,pictures:r=!1}){let i=ui[e.type]
;return i?o(i,{content:e,given:t,pick:n,pictures:r}):null}
function di({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,s=t.answers.value.get(i)??a?.frame.answer
;if(!n)return o(G,{content:r,given:s});let c=n===`over`||!!s||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return c&&![`cards`,`link`,`media`].includes(r.type)?null:o(G,{content:r,given:s,pick:c?void 0:e=>n(ut(r,e),{to:i,...e}),pictures:!0})}
var ea={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function K(e){return _(e?.nick||w(`talk.someone`))}
var ta=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:w(e,{name:K(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return w(`talk.retracted`);case`closed`:return w(ea[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?w(`talk.renamed`,{name:_(e.nick)}):e.kind===`file`?w(`talk.file`,{name:K(t.party(e.by)),file:_(e.name)}):(e.kind,null);default:return e.type,null}}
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
,l=O(null)
,u=O(r)
;u.current=r;
let d=k(()=>new ia((e,t)=>u.current?.(e,t)),[])
,f=t.value
;A(()=>{let{current:e}=l
;e&&(e.value!==f&&(e.value=f),aa||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f]),j(()=>(c&&l.current?.focus(),()=>d.stop()),[]);
let p=()=>{let r=l.current?.value.trimEnd()??``
;(r.trim()||e.hasFiles)&&(t.value=``,d.stop(),n(r),l.current?.focus())
}
;return o(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),p()
},children:[a,o(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,readOnly:e.readOnly,dir:`auto`,"aria-label":e.label??w(`write.label`),placeholder:e.hint??w(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&tn(e)&&(e.preventDefault(),p())
}}),s??o(C,{type:`submit`,primary:!0,iconLabel:w(`write.send`),icon:ot,class:`send`})]})}
function sa(e){return e.type===`message`?q(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ca={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,la=({kind:e})=>ca[e]??!0
;function q({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function ua({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=O(null)
,a=!e||!!r?.limits.value?.allowed
,s=O(n)
;return s.current=n,j(()=>void r?.loadLimits(),[r]),j(()=>{let e=i.current?.closest(`section, dialog`)
;return e?da(e,s):void 0},[r,a]),a?o(D,{children:[o(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(J(e)),e.value=``
}}),o(C,{bare:!0,small:t,class:`attach`,iconLabel:w(`file.send`),icon:v,onClick:()=>i.current?.click()})]}):null}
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
function eo({files:e,onRemove:t}){return o(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>o(`span`,{class:`chip`,children:[o(`bdi`,{class:`cut`,children:e.name}),T(e.size),o(C,{bare:!0,small:!0,icon:P,iconLabel:w(`file.cancel`,{file:_(e.name)}),onClick:()=>t(n)})]},n))})}
var to=[410,413,415,422]
;function no({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?o(`div`,{class:`pending files`,role:`group`,"aria-label":w(`file.pending`),children:n.uploads.value.map(n=>o(ro,{upload:n,model:e,explain:t},n.id))}):null}
function ro({upload:{id:e,file:n,sent:r,audience:i,error:a},model:s,explain:c=t}){let l=_(n.name)
,u=()=>s.files?.cancel(e)
;return o(`div`,{class:`message mine last ${a?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[o(`div`,{class:`what file`,children:[o(h,{size:`large`}),o(`span`,{class:`cut grow`,dir:`auto`,children:n.name}),!a&&o(C,{bare:!0,small:!0,class:`drop`,iconLabel:w(`file.cancel`,{file:l}),icon:P,onClick:u}),!a&&o(`progress`,{max:n.size||1,value:r,"aria-label":w(`file.progress`,{file:l})})]}),a?o(`div`,{class:`why`,role:`alert`,children:[o(`p`,{children:c(a)}),!to.includes(a.status??0)&&o(C,{onClick:()=>s.files?.retry(e),children:w(`file.again`)}),o(C,{bare:!0,onClick:u,children:w(`talk.throwAway`)})]}):o(`span`,{class:`at`,children:n.size>0&&w(`file.sent`,{sent:T(r),all:T(n.size)})})]})}
function io({model:e,onEdit:n,explain:r=t,describeWrite:i=()=>``,actions:a,id:s}){let c=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return o(`div`,{class:`pending`,id:s,role:`group`,"aria-label":w(`talk.pending`),children:c.map(t=>{let s=t.frame.text??i(t)
,c=t.state===`refused`
;return o(`div`,{class:`message mine last ${t.state}`,"data-id":t.frame.id,children:[o(`div`,{class:`what`,...c?{tabIndex:0}:{},children:o(`p`,{class:`text`,dir:`auto`,children:o(B,{text:t.frame.content?F(s,t.frame.content):s})})}),c?o(ao,{entry:t,reason:r(t.refusal??{},t),model:e,onEdit:n}):o(`span`,{class:`at state`,children:[o(S,{size:`small`}),w(`talk.sending`)]}),a?.(t)]},t.frame.id)})})}
function ao({entry:e,reason:t,model:n,onEdit:r}){return o(`div`,{class:`why`,role:`alert`,children:[o(`p`,{children:t}),e.frame.text!==void 0&&o(C,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:w(`talk.takeBack`)}),o(C,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:w(`talk.throwAway`)})]})}
function oo({model:e}){return o(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return o(`div`,{class:`message theirs last`,children:[o(M,{name:r?.nick??``,highlighted:r?.role!==`customer`}),o(`div`,{class:`what`,children:[o(`span`,{class:`unseen`,children:w(`talk.typing`,{name:K(r)})}),n?o(`span`,{class:`preview`,dir:`auto`,children:n}):o(`span`,{class:`dots`,"aria-hidden":`true`,children:[o(`i`,{}),o(`i`,{}),o(`i`,{})]})]})]},t)})})}
function so({label:e,by:t,model:n}){return e?o(`p`,{class:`author`,children:e}):o(`span`,{class:`unseen`,children:[n.isMine(t)?w(`talk.you`):K(n.parties.value.get(t??0)),`: `]})}
var co=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function lo(e){let t=e.split(`

`)
,n=[]
;for(;co.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var uo=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function es({text:e}){let t=e=>o(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>o(`td`,{children:o(B,{text:e})},t))})
;return o(`div`,{class:`text`,dir:`auto`,children:e.split(uo).map((e,n)=>n%2==1&&/\S\t/.test(e)?o(`table`,{children:o(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):o(B,{text:e},n))})}
function ts({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,s=e.by===void 0||a!==void 0&&a!==`customer`
,c=e.type===`message`&&e.email
,l=i?i.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?lo(l):[l,``]
;return o(D,{children:[c&&!s?o(es,{text:l}):o(V,{text:d,markdown:s}),f&&o(V,{text:f,markdown:!1}),i&&o(`p`,{class:`original`,children:n(i.until)})]})}
var ns=({at:e})=>o(`time`,{dateTime:e,title:f(e),children:N(e)})
;function rs({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:s,mine:c,last:l}=e
;if(r!==null)return o(as,{event:s,to:r,model:t,original:a});let u=t.parties.value.get(s.by??0)
,d=s.type===`message`?s.content:void 0
,f=s.type===`message`&&o(di,{event:s,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=c?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return o(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":s.seq,"data-id":s.id,children:[!c&&(l?o(M,{name:u?.nick??``,highlighted:!p,...p?{icon:ue}:{}}):o(`span`,{class:`face none`})),o(`div`,{class:`what`,children:[o(so,{label:i,by:s.by,model:t}),o(ts,{event:s,model:t,original:a,shown:d?F(s.text,d):q(s)}),!n&&f]}),n&&f,o(`span`,{class:`at`,children:[c&&o(is,{seq:s.seq,model:t}),o(ns,{at:s.at})]})]})}
function is({seq:e,model:t}){let n=t.read.value>=e
;return o(D,{children:[o(n?p:u,{size:`small`}),o(`span`,{class:`mark`,children:w(n?`talk.read`:`talk.sent`)})]})}
function as({event:e,to:t,...n}){return o(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[o(nt,{}),o(`div`,{class:`what`,children:[o(`b`,{children:t}),o(ts,{event:e,...n})]}),o(`span`,{class:`at`,children:o(ns,{at:e.at})})]})}
function os({event:e,model:t}){let{url:n}=e
;return o(`p`,{class:`event`,"data-seq":e.seq,children:[w(`talk.shared`,{name:t.isMine(e.by)?w(`talk.you`):K(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?o(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):o(`span`,{dir:`auto`,children:n})]})}
var ss=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function cs({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:s}){let{name:c,bytes:l,mime:u,seq:d,by:p,at:m}=e
,g=t.isMine(p)
,v=E(!1)
,y=()=>t.files?.link(d,!0).then(({url:e})=>{v.value=!1,location.assign(`${e}?download=1`)
},()=>v.value=!0)
,b=ss.includes(u)&&!!t.files&&!v.value
;return o(`div`,{class:`message shared last ${r?`whisper`:g?`mine`:`theirs ${t.party(p)?.role??``}`}`,"data-seq":d,"data-id":e.id,children:[r&&o(nt,{}),!r&&!g&&o(M,{name:t.party(p)?.nick??``,highlighted:!0}),o(`div`,{class:`what ${b&&!n?`picture`:`file`}`,children:[r?o(`b`,{children:r}):o(so,{label:i,by:p,model:t}),n?o(`p`,{class:`soft`,children:w(`file.gone`,{file:_(c)})}):b?o(ls,{seq:d,name:c,model:t,onError:()=>v.value=!0}):o(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[o(h,{size:`large`}),o(`span`,{class:`cut`,dir:`auto`,children:c}),o(`span`,{class:`soft`,children:T(l)}),t.files&&o(ne,{}),t.files&&o(`span`,{class:`unseen`,children:w(`file.save`)})]}),s,v.value&&!n&&o(`p`,{class:`trouble`,children:w(`file.trouble`)})]}),o(`span`,{class:`at`,children:[g&&!r&&!n&&o(is,{seq:d,model:t}),o(`time`,{dateTime:m,title:f(m),children:N(m)}),!n&&t.files?.through===``&&(g||a)&&o(us,{seq:d,name:c,model:t})]})]})}
function ls({seq:e,name:t,model:n,onError:r}){let i=E(``)
,a=E(0)
,s=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;j(()=>void s(!1),[e]);
let c=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return o(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:c,onAuxClick:c,onPointerEnter:l,onFocus:l,"aria-label":w(`file.open`,{file:_(t)}),children:o(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():s(!0))
}})})}
function us({seq:e,name:t,model:n}){let r=E(!1)
,i=()=>r.value=!1
;return o(D,{children:[o(C,{bare:!0,small:!0,iconLabel:w(`file.options`,{file:_(t)}),icon:rt,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&o(C,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:w(`file.sure`)})]})}
var Y=et(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(Y.value).getDate()&&(Y.value=Date.now())
},3e4);
function ds({at:e}){return o(`p`,{class:`day`,children:b(e,Y.value)})}
var X=e=>`e${e.seq}`
;function ec(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=tc(s,t,n,a)
;e&&(o&&l(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),nc(i.at(-1),e),i.push(e),o=s)
}return i}
function tc(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function nc(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,rc=80
;function ic({model:e,events:t=e.events,Row:n=ac,fold:r=e=>e,limit:i,describe:a=ta,whisper:s,author:c,original:l,customer:u,unread:d,pinned:f=0,id:p,children:m}){let h=O(null)
,g=O(!0)
,_=O(0)
,v=O(0)
,y=E(Z)
,b=k(()=>ce(()=>(e.parties.value,r(ec(t.value,{model:e,describe:t=>a(t,e),unread:d})))),[e,t,a,d])
,x=k(()=>ce(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,ee=b.value.slice(-y.value-f)
,S=ee.length<b.value.length
,C=()=>{let{current:e}=h
;e&&g.current&&!f&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,te=()=>{let{current:e}=h
;e&&S&&(v.current=e.scrollHeight-e.scrollTop,y.value+=Z)
}
;return A(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),A(()=>{x&&(g.current=!0)
},[x]),A(C),A(()=>void cr(),[]),j(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(C)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[f]),o(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<rc
;g.current=n||g.current&&!t,e.scrollTop<rc?te():g.current&&y.value>Z&&(y.value=Z)
},tabIndex:0,role:`group`,"aria-label":w(`talk.messages`),children:o(`div`,{class:c?`flow authored`:`flow`,children:[S&&o(`button`,{type:`button`,class:`button bare earlier`,onClick:te,children:w(`talk.earlier`)}),o(`div`,{class:`log`,id:p,role:`log`,"aria-label":w(`talk.messages`),"aria-relevant":`additions`,children:ee.map(t=>o(n,{row:t,model:e,whisper:s,author:c,original:l,customer:u},t.key))}),m]})})}
function ac({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return o(ds,{at:e.at});case`new`:return o(`p`,{class:`fresh`,children:w(`talk.new`)});case`line`:return o(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return o(os,{event:e.event,model:t});case`file`:return o(cs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return o(rs,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var oc=(t,n)=>{switch(t.type){case`queued`:return e(`event.queued`,{queue:t.queue});case`offered`:return e(`event.offered`,{agent:t.agent});case`assigned`:return e(`event.assigned`,{agent:t.agent});case`concluded`:return e(`event.concluded`,{agent:t.agent});case`transferred`:return e(`event.transferred`,{to:Object.values(t.to).join()});case`disposition`:return e(`event.disposition`,{code:t.code});case`data`:return e(`event.data`,{data:cc(t.set)});case`idle_alert`:return e(`event.idle`);case`stopped`:return e(`event.stopped`);default:return t.type,ta(t,n)}}
;function sc(t){let n=i(t.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return t.startsWith(`customer.`)?e(`event.customerData`,{name:_(n)}):n}
var cc=(e={})=>Object.entries(e).map(([e,t])=>`${sc(e)} = ${_(String(t))}`).join(`, `)
,lc=t=>e(`talk.original`,{time:N(t)})
;function uc(t,n){let r=n.party(t.by)
,i=t.by_staff??t.by_integration
,a=!r&&i?_(t.by_staff?x(i):i):K(r)
;return t.type===`note`?r||i?e(`event.toColleagues`,{name:a}):e(`event.note`):typeof t.audience==`object`?e(`event.toOne`,{name:a,only:K(n.party(t.audience.only))}):t.audience===`staff`?e(`event.toColleagues`,{name:a}):t.audience===`supervisors`?e(`event.toSupervisors`,{name:a}):null}
var dc=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function el(t,n){switch(t.type){case`identified`:return ol(t,n);case`consult_requested`:{let r=Q(t,n)
,i=e(`event.invited.${t.mode}`,{from:r,to:nl(t.target)})
;return t.note?`${i}: ${_(t.note)}`:i}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return rl(t,n)?.mode===`consult`?e(`event.consultBegan`,{name:x(t.agent)}):null;case`consult_ended`:return cl(t,n);case`parked`:{let n=e(t.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:ee(t.due)})
;return t.workbin&&!t.workbin.startsWith(`agent:`)?`${n} (${ie(t.workbin)})`:n}case`unparked`:return t.why===`pull`?null:e(t.why===`message`||t.why===`due`?`event.unparked.${t.why}`:`event.unparked`);case`inbox_changed`:return t.why!==`entered`&&t.why!==`assigned`?null:t.assignee?e(`event.assigned`,{agent:x(t.assignee)}):e(`event.inInbox`);case`seen`:return null;case`completing`:return e(t.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(t,n)});case`completion_canceled`:return t.by_staff?e(`event.undone`,{name:Q(t,n)}):e(`event.keptOpen`);case`linked`:return t.relation===`redirected`?null:e(`event.linked.${t.relation}`,{name:Q(t,n)});case`tags_changed`:{let n=[...t.added.map(e=>`+${m(e)}`),...t.removed.map(e=>`−${m(e)}`)]
;return e(t.of===`contact`?`event.contactTags`:`event.tags`,{changes:n.join(`, `)})}case`rule_applied`:{let e=dc.filter(e=>t.skipped.includes(e)).map(e=>ct(`event.skipped.${e}`))
;return ct(e.length?`event.ruleSkipped`:`event.rule`,{title:_(t.title),skipped:e.join(`, `)})}case`action`:return t.step===`started`?null:r(t.action);case`reply_deadline_missed`:return e(t.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return t.replied_in?e(`event.followedUp`):e(`event.followUpDismissed`,{name:Q(t,n)});default:return t.type,tl(t,n)}}
function tl(t,n){if(t.type===`assigned`&&t.via)return e(t.via===`warm`?`event.warmTransfer`:`event.taken`,{name:x(t.agent)});if(t.type===`concluded`&&(t.why===`parked`||t.why===`transferred`&&il(t,n))||t.type===`joined`&&al(t.party,n)||t.type===`left`&&al(n.party(t.party),n))return null}
var nl=e=>_(`agent`in e?x(e.agent):d(e.queue))
;function Q({by:t,by_staff:n,by_integration:r},i){return _(i.party(t)?.nick||(n?x(n):r)||e(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var rl=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,il=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,al=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function ol(t,n){let r=$(n,`identified`,({seq:e})=>e<t.seq)
;return r?r.contact_id===t.contact_id?null:e(`event.relinked`):e(t.verified?`event.identifiedVerified`:`event.identified`)}
var sl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function cl(t,n){let r=rl(t,n)
;if(!r||t.why===`assigned`||t.why===`replaced`)return null;let i=$(n,`consult_accepted`,({consult:e})=>e===t.consult)
;return i?r.mode===`consult`?e(`event.consultEnded`,{name:x(i.agent)}):null:e(sl[t.why]??`event.invitationCancelled`,{name:nl(r.target)})}
var ll=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function ul(e,t){switch(e.type){case`queued`:return{...e,queue:d(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:x(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:tt(n.step,ll(t))}}:{...e,to:`agent`in n?{agent:x(n.agent)}:{queue:d(n.queue)}}}case`disposition`:return{...e,code:te(e.code)};default:return e}}
var dl=[`offered`,`assigned`]
,eu=(t,n)=>{let r=el(t,n)
;return r===void 0?t.type===`data`&&t.set?.[`system.deferred`]?y(t.set):t.type===`data`&&t.set?.[`system.knowledge`]?null:t.type===`data`&&t.set?.[`system.returned_wait`]?e(`event.waitReturned`):dl.includes(t.type)?null:oc(ul(t,n),n):r}
;function tu({events:t}){let[n]=t.peek()
;return e(n?.type===`created`&&n.forwarded_from?`role.recipient`:`role.customer`)}
function nu({by:t,by_staff:n,by_integration:r},i){let a=i.parties.value.get(t??0)
,o=a?.role??(n?`agent`:r?`integration`:`flow`)
,s=a?.nick||(n?x(n):r)
,c=o!==`flow`&&(o!==`customer`||le(s))
,l=o===`customer`?tu(i):e(`role.${o}`)
;return[c&&s&&_(s),l].filter(Boolean).join(` · `)}
async function ru(e,t=``){return(await ae(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var iu=(e,t)=>new g({session:e,store:new se(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===it.peek()?.agent,token:()=>it.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function au(e,t=``){let n=await ru(e,t)
,r=iu(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var ou=12
;function su({label:t,addLabel:r,tags:i,available:s,onChange:l,onCreate:u,id:d}){let f=E(``)
,p=s.filter(e=>!i.includes(e)).map(e=>({value:e,label:m(e)}))
,h=l&&(p.length>0||u)
;if(i.length===0&&!h)return null;let g=a(p,f.value).slice(0,ou)
,_=s.map(e=>({value:e,label:m(e)}))
,v=u&&!n(_,f.value.trim())?f.value.trim():``
,y=(e,t)=>{(e||v)&&(t.closest(`[popover]`)?.hidePopover(),f.value=``,e?l?.({add:[e]}):u?.(v))
}
;return o(`div`,{class:`tags`,role:`group`,"aria-label":t,children:[i.map(t=>o(`span`,{class:`chip`,children:[m(t),l&&o(`button`,{type:`button`,"aria-label":e(`tags.remove`,{tag:m(t)}),onClick:()=>l({remove:[t]}),children:o(P,{size:`small`})})]},t)),h&&o(c,{...d?{id:d}:{},label:r,icon:oe,worded:!0,children:[o(`input`,{class:`field`,"aria-label":e(`tags.find`),placeholder:e(`tags.find`),value:f.value,onInput:({currentTarget:e})=>f.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),y(a(p,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),g.map(({value:e,label:t})=>o(C,{bare:!0,small:!0,onClick:({currentTarget:t})=>y(e,t),children:t},e)),v&&o(C,{bare:!0,small:!0,onClick:({currentTarget:e})=>y(void 0,e),children:e(`tags.create`,{tag:v})}),g.length===0&&!v&&o(`p`,{class:`soft`,children:e(`choose.none`)})]})]})}
export{V as A,sa as C,K as D,oa as E,F,dt as I,cr as M,ur as N,G as O,tn as P,ua as S,la as T,es as _,nu as a,no as b,Q as c,lc as d,uc as f,cs as g,ec as h,iu as i,dr as j,B as k,nl as l,ac as m,ru as n,tu as o,ic as p,au as r,eu as s,su as t,sc as u,oo as v,q as w,eo as x,io as y};