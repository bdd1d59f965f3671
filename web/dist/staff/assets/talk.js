import{$r as e,Cr as t,Dn as n,Dr as r,E as i,En as a,Er as o,Et as s,F as c,Ft as l,Hn as u,Ir as d,It as f,Jn as p,Jt as m,K as h,Kn as g,Lt as _,Mr as v,Nr as y,Or as b,P as x,Pr as S,Rt as ee,Tt as C,Ur as w,Ut as T,Vn as E,Xn as te,Xr as D,Xt as ne,Yr as re,_n as ie,br as ae,ei as O,fr as oe,ii as k,j as se,jt as ce,kr as A,nr as le,pr as ue,qn as j,qr as de,qt as et,ri as M,rn as tt,si as nt,un as rt,wt as N,xn as it,zr as P,zt as at}from"./shared.js";function ot({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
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
,z=e=>new URL(R(e)??`about:blank`).hostname.replace(/^www\./,``)
;function un(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(tn,`gu`))?.some(e=>e!==o))return!0;let s=z(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&dn(a).some(e=>typeof e!=`string`&&z(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(cn)??[]).some(e=>!ln.test(e)&&!`.${s}`.endsWith(`.${z(`https://${e}`)}`))}
function dn(e){let t=[]
,n=0
;L.lastIndex=0;
for(let r=0
;r<an;r+=1){let r=L.exec(e)
;if(!r)break;let i=r[1]?sn(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:R(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,L.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var B=re(null)
,er=8
,tr
;async function nr(){for(let e=0
;e<er&&!B.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,oe).href
;try{B.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}tr=void 0
}
function rr(){return B.peek()?Promise.resolve():tr??=nr()}
function V({href:e,dir:t,children:n}){return a(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function H({text:e}){let t=D(()=>dn(e),[e])
;return a(k,{children:t.map((e,t)=>typeof e==`string`?e:a(V,{href:e.href,dir:`ltr`,children:e.text},t))})}
function ir(e,t=!1){if(typeof e==`string`)return t?e:a(H,{text:e});let{tag:n,children:r,value:i}=e
,o=n===`a`&&!t?R(e.href??``):null
;if(n===`hr`)return a(`hr`,{});if(o&&un(W(e),o)){let t=a(V,{href:o,dir:`ltr`,children:o.replace(/^mailto:/,``)})
;return[W(e),` (`,t,`)`]}let s=r.map(e=>ir(e,t||o!==null))
;return o?a(V,{href:o,children:s}):n===`a`?t||!e.href||e.href===W(e)?s:[s,` (${e.href})`]:nt(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},s)}
function U({text:e,markdown:t}){let n=t?B.value?.parse:void 0
,r=D(()=>n?.(e)?.map(e=>ir(e))??a(H,{text:e}),[e,n])
;return a(`div`,{class:`text`,dir:`auto`,children:r})}
var W=e=>typeof e==`string`?e:e.children.map(W).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ar=e=>B.value?.parse(e)?.map(W).join(``).trim()??e
,or=(e,t)=>B.value?.toMarkup?.(e,t)??e
;function sr({content:e,given:t,pick:n}){let{type:r,items:i,multiple:o,button:s}=e
,c=lt(i,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>a(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&a(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?o?a(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&K(()=>n({picked:t}))(e)
},children:[l(e=>a(`label`,{class:`reply`,children:[a(`input`,{type:`checkbox`,name:`picked`,value:e.id}),a(cr,{item:e})]},e.id)),a(C,{type:`submit`,primary:!0,children:s||d(`write.send`)})]}):a(`div`,{class:`rich`,children:l(e=>a(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e.id??``]})),children:[a(cr,{item:e}),a(rt,{mirror:!0})]},e.id))}):a(k,{children:l(e=>a(G,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var cr=({item:{title:e,text:t}})=>a(`span`,{class:`grow`,dir:`auto`,children:[a(`b`,{children:e}),t&&a(`span`,{class:`soft`,children:t})]})
;function G({item:e,isPicked:t}){return a(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&a(l,{size:`small`}),e.title]})}
var K=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function lr({content:e,pictures:t}){return a(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:o,file:s},c)=>a(`div`,{class:`slide`,children:[t&&a(ti,{url:i??(e.type===`media`?o:void 0)}),o?a(ei,{url:o,title:n||dr(o)}):a(ur,{title:n,file:s}),r&&a(`span`,{class:`soft`,dir:`auto`,children:a(H,{text:r})})]},c))})}
var ur=({title:e,file:t})=>a(`span`,{class:`row`,"data-file":t,children:[a(m,{}),a(`b`,{dir:`auto`,children:e})]})
,dr=e=>{let t=R(e)
;return t?new URL(t).host:e}
;function ei({url:e,title:t}){return/^https:\/\//i.test(e)?a(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[a(ne,{size:`small`}),a(`span`,{class:`grow`,dir:`auto`,children:t}),a(rt,{mirror:!0})]}):a(`span`,{dir:`auto`,children:t})}
function ti({url:e}){return!e||!/^https:\/\//i.test(e)?null:a(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ni={email:`email`,phone:`tel`,date:`date`}
,ri={email:`email`,phone:`tel`}
,ii=({at:e=``,minutes:t})=>t?`${v(e)} – ${v(Date.parse(e)+t*6e4)}`:v(e)
,ai={quick_replies:sr,list:sr,time:function({content:e,given:t,pick:n}){return a(`div`,{class:`rich`,children:lt(e.items,({at:e=``})=>o(e)).map(([e,r])=>a(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[a(`b`,{class:`section`,children:e}),r.map(e=>n?a(`button`,{type:`button`,class:`reply`,title:A(e.at??``),onClick:K(()=>n({picked:[e.id??``]})),children:ii(e)},e.id):a(G,{item:{title:ii(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return a(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:o,actions:s=[]},c)=>a(`li`,{class:`slide`,children:[r&&a(ti,{url:o}),a(`b`,{dir:`auto`,children:e}),i&&a(`span`,{class:`soft`,dir:`auto`,children:a(H,{text:i})}),s.map(({id:e=``,title:r=``,url:i})=>i?a(ei,{url:i,title:r},r):n?a(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e]})),children:r},e):a(G,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},c))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?a(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&K(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:o})=>a(s,{name:e,label:t,hint:n??(i?void 0:d(`form.optional`)),required:i,type:ni[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ri[r]??`on`,choices:r===`choice`?o?.map(e=>({value:e,label:e})):void 0,emptyLabel:d(`form.choose`)},e)),a(C,{type:`submit`,primary:!0,children:i||d(`write.send`)})]}):a(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>a(`div`,{children:[a(`dt`,{dir:`auto`,children:n}),a(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:lr,media:lr}
;function q({content:e,given:t,pick:n,pictures:r=!1}){let i=ai[e.type]
;return i?a(i,{content:e,given:t,pick:n,pictures:r}):null}
function oi({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let o=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,s=t.answers.value.get(i)??o?.frame.answer
;if(!n)return a(q,{content:r,given:s});let c=n===`over`||!!s||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return c&&![`cards`,`link`,`media`].includes(r.type)?null:a(q,{content:r,given:s,pick:c?void 0:e=>n(st(r,e),{to:i,...e}),pictures:!0})}
var si={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function J(e){return P(e?.nick||d(`talk.someone`))}
var ci=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:d(e,{name:J(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return d(`talk.retracted`);case`closed`:return d(si[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?d(`talk.renamed`,{name:P(e.nick)}):e.kind===`file`?d(`talk.file`,{name:J(t.party(e.by)),file:P(e.name)}):(e.kind,null);default:return e.type,null}}
,li=1e3
,ui=5e3
,di=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),ui),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+li-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,ea=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ta(t){let{draft:n,onSend:r,onTyping:i,onKey:o,before:s,after:c,focus:l}=t
,u=e(null)
,f=e(i)
;f.current=i;
let p=D(()=>new di((e,t)=>f.current?.(e,t)),[])
,m=n.value
;O(()=>{let{current:e}=u
;e&&(e.value!==m&&(e.value=m),ea||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[m]),M(()=>(l&&u.current?.focus(),()=>p.stop()),[]);
let h=()=>{let e=u.current?.value.trimEnd()??``
;e.trim()&&(n.value=``,p.stop(),r(e),u.current?.focus())
}
;return a(`form`,{id:t.formId,class:`composer ${t.class??``}`,onSubmit:e=>{e.preventDefault(),h()
},children:[s,a(`textarea`,{ref:u,id:t.id,name:t.name??`text`,rows:1,disabled:t.disabled,dir:`auto`,"aria-label":t.label??d(`write.label`),placeholder:t.hint??d(`write.hint`),enterkeyhint:`send`,...t.list?{"aria-autocomplete":`list`,"aria-controls":t.list.id,"aria-activedescendant":t.list.row}:{},onInput:({currentTarget:e})=>{n.value=e.value,p.typed(e.value)
},onKeyDown:e=>{!o?.(e)&&ut(e)&&(e.preventDefault(),h())
}}),c??a(C,{type:`submit`,primary:!0,iconLabel:d(`write.send`),icon:it,class:`send`})]})}
function na(e){return e.type===`message`?Y(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ra={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ia=({kind:e})=>ra[e]??!0
;function Y({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function aa({model:t,audience:n=`all`,low:r=!1,guard:i}){let{files:o}=t
,s=e(null)
,c=!!o?.limits.value?.allowed
,l=e(void 0)
,u=e(void 0)
;return u.current=e=>o?.add(e,n,i?.()),M(()=>void o?.loadLimits(),[o]),M(()=>{let e=s.current?.closest(`section`)
;if(o&&e&&c)return sa(e,e=>u.current?.(e))},[o,c]),!o||!c?null:a(k,{children:[a(`input`,{ref:s,type:`file`,hidden:!0,multiple:!0,accept:o.limits.value?.types.join(`,`),onClick:()=>l.current=i?.(),onChange:({currentTarget:e})=>{o.add(e.files??[],n,l.current),e.value=``
}}),a(C,{bare:!0,small:r,class:`attach`,iconLabel:d(`file.send`),icon:_,onClick:()=>s.current?.click()})]})}
var oa=e=>[...e?.files??[]]
;function sa(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=oa(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t(n))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=oa(e.dataTransfer)
;n.length&&(e.preventDefault(),t(n))
}),()=>{i(!1),n.abort()
}}
var ca=[410,413,415,422]
;function la({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?a(`div`,{class:`pending files`,role:`group`,"aria-label":d(`file.pending`),children:n.uploads.value.map(n=>a(ua,{upload:n,model:e,explain:t},n.id))}):null}
function ua({upload:{id:e,file:t,sent:n,audience:r,error:i},model:o,explain:s=y}){let c=P(t.name)
,l=()=>o.files?.cancel(e)
;return a(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[a(`div`,{class:`what file`,children:[a(m,{size:`large`}),a(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&a(C,{bare:!0,small:!0,class:`drop`,iconLabel:d(`file.cancel`,{file:c}),icon:at,onClick:l}),!i&&a(`progress`,{max:t.size||1,value:n,"aria-label":d(`file.progress`,{file:c})})]}),i?a(`div`,{class:`why`,role:`alert`,children:[a(`p`,{children:s(i)}),!ca.includes(i.status??0)&&a(C,{onClick:()=>o.files?.retry(e),children:d(`file.again`)}),a(C,{bare:!0,onClick:l,children:d(`talk.throwAway`)})]}):a(`span`,{class:`at`,children:t.size>0&&d(`file.sent`,{sent:S(n),all:S(t.size)})})]})}
function da({model:e,onEdit:t,explain:n=y,describeWrite:r=()=>``,actions:i,id:o}){let s=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return a(`div`,{class:`pending`,id:o,role:`group`,"aria-label":d(`talk.pending`),children:s.map(o=>{let s=o.frame.text??r(o)
,c=o.state===`refused`
;return a(`div`,{class:`message mine last ${o.state}`,"data-id":o.frame.id,children:[a(`div`,{class:`what`,...c?{tabIndex:0}:{},children:a(`p`,{class:`text`,dir:`auto`,children:a(H,{text:o.frame.content?F(s,o.frame.content):s})})}),c?a(eo,{entry:o,reason:n(o.refusal??{},o),model:e,onEdit:t}):a(`span`,{class:`at state`,children:[a(ee,{size:`small`}),d(`talk.sending`)]}),i?.(o)]},o.frame.id)})})}
function eo({entry:e,reason:t,model:n,onEdit:r}){return a(`div`,{class:`why`,role:`alert`,children:[a(`p`,{children:t}),e.frame.text!==void 0&&a(C,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:d(`talk.takeBack`)}),a(C,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:d(`talk.throwAway`)})]})}
function to({model:e}){return a(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return a(`div`,{class:`message theirs last`,children:[a(N,{name:r?.nick??``,highlighted:r?.role!==`customer`}),a(`div`,{class:`what`,children:[a(`span`,{class:`unseen`,children:d(`talk.typing`,{name:J(r)})}),n?a(`span`,{class:`preview`,dir:`auto`,children:n}):a(`span`,{class:`dots`,"aria-hidden":`true`,children:[a(`i`,{}),a(`i`,{}),a(`i`,{})]})]})]},t)})})}
function no({label:e,by:t,model:n}){return e?a(`p`,{class:`author`,children:e}):a(`span`,{class:`unseen`,children:[n.isMine(t)?d(`talk.you`):J(n.parties.value.get(t??0)),`: `]})}
var ro=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function io(e){let t=e.split(`

`)
,n=[]
;for(;ro.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var ao=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function oo({text:e}){let t=e=>a(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>a(`td`,{children:a(H,{text:e})},t))})
;return a(`div`,{class:`text`,dir:`auto`,children:e.split(ao).map((e,n)=>n%2==1&&/\S\t/.test(e)?a(`table`,{children:a(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):a(H,{text:e},n))})}
function so({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,c=e.type===`message`&&e.email
,l=i?i.text:r||(c?`…`:``)
,u=t.events.peek()[0]
,[d,f]=s&&u?.type===`created`&&u.channel&&u.data[`customer.subject`]?io(l):[l,``]
;return a(k,{children:[c&&!s?a(oo,{text:l}):a(U,{text:d,markdown:s}),f&&a(U,{text:f,markdown:!1}),i&&a(`p`,{class:`original`,children:n(i.until)})]})}
var co=({at:e})=>a(`time`,{dateTime:e,title:A(e),children:v(e)})
;function lo({row:e,model:t,customer:n,whisper:r,author:i,original:o}){let{event:s,mine:c,last:l}=e
;if(r!==null)return a(es,{event:s,to:r,model:t,original:o});let u=t.parties.value.get(s.by??0)
,d=s.type===`message`?s.content:void 0
,f=s.type===`message`&&a(oi,{event:s,model:t,customer:n})
,p=!u||u.role===`bot`||u.role===`flow`
,m=c?`mine`:`theirs ${!u||u.role===`flow`?`system`:u.role}`
;return a(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":s.seq,"data-id":s.id,children:[!c&&(l?a(N,{name:u?.nick??``,highlighted:!p,...p?{icon:ce}:{}}):a(`span`,{class:`face none`})),a(`div`,{class:`what`,children:[a(no,{label:i,by:s.by,model:t}),a(so,{event:s,model:t,original:o,shown:d?F(s.text,d):Y(s)}),!n&&f]}),n&&f,a(`span`,{class:`at`,children:[c&&a(uo,{seq:s.seq,model:t}),a(co,{at:s.at})]})]})}
function uo({seq:e,model:t}){let n=t.read.value>=e
;return a(k,{children:[a(n?f:l,{size:`small`}),a(`span`,{class:`mark`,children:d(n?`talk.read`:`talk.sent`)})]})}
function es({event:e,to:t,...n}){return a(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[a(et,{}),a(`div`,{class:`what`,children:[a(`b`,{children:t}),a(so,{event:e,...n})]}),a(`span`,{class:`at`,children:a(co,{at:e.at})})]})}
function ts({event:e,model:t}){let{url:n}=e
;return a(`p`,{class:`event`,"data-seq":e.seq,children:[d(`talk.shared`,{name:t.isMine(e.by)?d(`talk.you`):J(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?a(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):a(`span`,{dir:`auto`,children:n})]})}
var ns=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function rs({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:o,children:s}){let{name:c,bytes:l,mime:u,seq:f,by:p,at:h}=e
,g=t.isMine(p)
,_=w(!1)
,y=()=>t.files?.link(f,!0).then(({url:e})=>{_.value=!1,location.assign(`${e}?download=1`)
},()=>_.value=!0)
,b=ns.includes(u)&&!!t.files&&!_.value
;return a(`div`,{class:`message shared last ${r?`whisper`:g?`mine`:`theirs ${t.party(p)?.role??``}`}`,"data-seq":f,"data-id":e.id,children:[r&&a(et,{}),!r&&!g&&a(N,{name:t.party(p)?.nick??``,highlighted:!0}),a(`div`,{class:`what ${b&&!n?`picture`:`file`}`,children:[r?a(`b`,{children:r}):a(no,{label:i,by:p,model:t}),n?a(`p`,{class:`soft`,children:d(`file.gone`,{file:P(c)})}):b?a(is,{seq:f,name:c,model:t,onError:()=>_.value=!0}):a(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[a(m,{size:`large`}),a(`span`,{class:`cut`,dir:`auto`,children:c}),a(`span`,{class:`soft`,children:S(l)}),t.files&&a(T,{}),t.files&&a(`span`,{class:`unseen`,children:d(`file.save`)})]}),s,_.value&&!n&&a(`p`,{class:`trouble`,children:d(`file.trouble`)})]}),a(`span`,{class:`at`,children:[g&&!r&&!n&&a(uo,{seq:f,model:t}),a(`time`,{dateTime:h,title:A(h),children:v(h)}),!n&&t.files?.through===``&&(g||o)&&a(as,{seq:f,name:c,model:t})]})]})}
function is({seq:e,name:t,model:n,onError:r}){let i=w(``)
,o=w(0)
,s=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;M(()=>void s(!1),[e]);
let c=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return a(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:c,onAuxClick:c,onPointerEnter:l,onFocus:l,"aria-label":d(`file.open`,{file:P(t)}),children:a(`img`,{src:i.value||void 0,alt:t,onLoad:()=>o.value=0,onError:()=>{i.value&&(o.value+=1,o.value>1?r():s(!0))
}})})}
function as({seq:e,name:t,model:n}){let r=w(!1)
,i=()=>r.value=!1
;return a(k,{children:[a(C,{bare:!0,small:!0,iconLabel:d(`file.options`,{file:P(t)}),icon:tt,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&a(C,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:d(`file.sure`)})]})}
var os=re(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(os.value).getDate()&&(os.value=Date.now())
},3e4);
function ss({at:e}){return a(`p`,{class:`day`,children:o(e,os.value)})}
var X=e=>`e${e.seq}`
;function cs(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=ls(s,t,n,a)
;e&&(o&&b(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),us(i.at(-1),e),i.push(e),o=s)
}return i}
function ls(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function us(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,ds=80
;function ec({model:t,events:n=t.events,Row:r=tc,fold:i=e=>e,describe:o=ci,whisper:s,author:c,original:l,customer:u,unread:f,pinned:p=0,id:m,children:h}){let g=e(null)
,_=e(!0)
,v=e(0)
,y=e(0)
,b=w(Z)
,x=D(()=>de(()=>(t.parties.value,i(cs(n.value,{model:t,describe:e=>o(e,t),unread:f})))),[t,n,o,f])
,S=D(()=>de(()=>t.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[t]).value
,ee=x.value.slice(-b.value-p)
,C=ee.length<x.value.length
,T=()=>{let{current:e}=g
;e&&_.current&&!p&&(e.scrollTop=e.scrollHeight)
}
,E=()=>{let{current:e}=g
;e&&C&&(y.current=e.scrollHeight-e.scrollTop,b.value+=Z)
}
;return O(()=>{g.current&&y.current&&(g.current.scrollTop=g.current.scrollHeight-y.current),y.current=0
},[b.value]),O(()=>{S&&(_.current=!0)
},[S]),O(T),O(()=>void rr(),[]),M(()=>{let{current:e}=g
;if(!e)return;let t=new ResizeObserver(T)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[p]),a(`section`,{class:`roll`,ref:g,onScroll:()=>{let{current:e}=g
;if(!e)return;let t=e.scrollTop<v.current
;v.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ds
;_.current=n||_.current&&!t,e.scrollTop<ds?E():_.current&&b.value>Z&&(b.value=Z)
},tabIndex:0,role:`group`,"aria-label":d(`talk.messages`),children:a(`div`,{class:c?`flow authored`:`flow`,children:[C&&a(`button`,{type:`button`,class:`button bare earlier`,onClick:E,children:d(`talk.earlier`)}),a(`div`,{class:`log`,id:m,role:`log`,"aria-label":d(`talk.messages`),"aria-relevant":`additions`,children:ee.map(e=>a(r,{row:e,model:t,whisper:s,author:c,original:l,customer:u},e.key))}),h]})})}
function tc({row:e,model:t,whisper:n,author:r,original:i,customer:o}){switch(e.kind){case`day`:return a(ss,{at:e.at});case`new`:return a(`p`,{class:`fresh`,children:d(`talk.new`)});case`line`:return a(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return a(ts,{event:e.event,model:t});case`file`:return a(rs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return a(lo,{row:e,model:t,customer:o,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var nc=(e,n)=>{switch(e.type){case`queued`:return t(`event.queued`,{queue:e.queue});case`offered`:return t(`event.offered`,{agent:e.agent});case`assigned`:return t(`event.assigned`,{agent:e.agent});case`concluded`:return t(`event.concluded`,{agent:e.agent});case`transferred`:return t(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return t(`event.disposition`,{code:e.code});case`data`:return t(`event.data`,{data:ic(e.set)});case`idle_alert`:return t(`event.idle`);case`stopped`:return t(`event.stopped`);default:return e.type,ci(e,n)}}
;function rc(e){let n=ae(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?t(`event.customerData`,{name:P(n)}):n}
var ic=(e={})=>Object.entries(e).map(([e,t])=>`${rc(e)} = ${P(String(t))}`).join(`, `)
,ac=e=>t(`talk.original`,{time:v(e)})
;function oc(e,r){let i=r.party(e.by)
,a=e.by_staff??e.by_integration
,o=!i&&a?P(e.by_staff?n(a):a):J(i)
;return e.type===`note`?i||a?t(`event.toColleagues`,{name:o}):t(`event.note`):typeof e.audience==`object`?t(`event.toOne`,{name:o,only:J(r.party(e.audience.only))}):e.audience===`staff`?t(`event.toColleagues`,{name:o}):e.audience===`supervisors`?t(`event.toSupervisors`,{name:o}):null}
function sc(e,i){switch(e.type){case`identified`:return tl(e,i);case`consult_requested`:{let n=Q(e,i)
,r=t(`event.invited.${e.mode}`,{from:n,to:lc(e.target)})
;return e.note?`${r}: ${P(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return uc(e,i)?.mode===`consult`?t(`event.consultBegan`,{name:n(e.agent)}):null;case`consult_ended`:return rl(e,i);case`parked`:{let n=t(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:r(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${n} (${p(e.workbin)})`:n}case`unparked`:return e.why===`pull`?null:t(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?t(`event.assigned`,{agent:n(e.assignee)}):t(`event.inInbox`);case`seen`:return null;case`completing`:return t(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,i)});case`completion_canceled`:return e.by_staff?t(`event.undone`,{name:Q(e,i)}):t(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:t(`event.linked.${e.relation}`,{name:Q(e,i)});case`tags_changed`:{let n=[...e.added.map(e=>`+${j(e)}`),...e.removed.map(e=>`−${j(e)}`)]
;return t(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:n.join(`, `)})}case`reply_deadline_missed`:return t(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?t(`event.followedUp`):t(`event.followUpDismissed`,{name:Q(e,i)});default:return e.type,cc(e,i)}}
function cc(e,r){if(e.type===`assigned`&&e.via)return t(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:n(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&dc(e,r))||e.type===`joined`&&el(e.party,r)||e.type===`left`&&el(r.party(e.party),r))return null}
var lc=e=>P(`agent`in e?n(e.agent):E(e.queue))
;function Q({by:e,by_staff:r,by_integration:i},a){return P(a.party(e)?.nick||(r?n(r):i)||t(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var uc=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,dc=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,el=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function tl(e,n){let r=$(n,`identified`,({seq:t})=>t<e.seq)
;return r?r.contact_id===e.contact_id?null:t(`event.relinked`):t(e.verified?`event.identifiedVerified`:`event.identified`)}
var nl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function rl(e,r){let i=uc(e,r)
;if(!i||e.why===`assigned`||e.why===`replaced`)return null;let a=$(r,`consult_accepted`,({consult:t})=>t===e.consult)
;return a?i.mode===`consult`?t(`event.consultEnded`,{name:n(a.agent)}):null:t(nl[e.why]??`event.invitationCancelled`,{name:lc(i.target)})}
var il=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function al(e,t){switch(e.type){case`queued`:return{...e,queue:E(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:n(e.agent)};case`transferred`:{let{to:r}=e
;return`step`in r?{...e,to:{step:g(r.step,il(t))}}:{...e,to:`agent`in r?{agent:n(r.agent)}:{queue:E(r.queue)}}}case`disposition`:return{...e,code:u(e.code)};default:return e}}
var ol=[`offered`,`assigned`]
,sl=(e,n)=>{let r=sc(e,n)
;return r===void 0?e.type===`data`&&e.set?.[`system.deferred`]?se(e.set):e.type===`data`&&e.set?.[`system.knowledge`]?null:e.type===`data`&&e.set?.[`system.returned_wait`]?t(`event.waitReturned`):ol.includes(e.type)?null:nc(al(e,n),n):r}
;function cl({events:e}){let[n]=e.peek()
;return t(n?.type===`created`&&n.forwarded_from?`role.recipient`:`role.customer`)}
function ll({by:e,by_staff:r,by_integration:i},a){let o=a.parties.value.get(e??0)
,s=o?.role??(r?`agent`:i?`integration`:`flow`)
,c=o?.nick||(r?n(r):i)
,l=s!==`flow`&&(s!==`customer`||x(c))
,u=s===`customer`?cl(a):t(`role.${s}`)
;return[l&&c&&P(c),u].filter(Boolean).join(` · `)}
async function ul(e,t=``){return(await te(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var dl=(e,t)=>new h({session:e,store:new ue(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===le.peek()?.agent,token:()=>le.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function eu(e,t=``){let n=await ul(e,t)
,r=dl(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var tu=12
;function nu({label:e,addLabel:n,tags:r,available:o,onChange:s,id:l}){let u=w(``)
,d=o.filter(e=>!r.includes(e)).map(e=>({value:e,label:j(e)}))
,f=s&&d.length>0
;if(r.length===0&&!f)return null;let p=i(d,u.value).slice(0,tu)
,m=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),u.value=``,s?.({add:[e]}))
}
;return a(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[r.map(e=>a(`span`,{class:`chip`,children:[j(e),s&&a(`button`,{type:`button`,"aria-label":t(`tags.remove`,{tag:j(e)}),onClick:()=>s({remove:[e]}),children:a(at,{size:`small`})})]},e)),f&&a(c,{...l?{id:l}:{},label:n,icon:ie,worded:!0,children:[a(`input`,{class:`field`,"aria-label":t(`tags.find`),placeholder:t(`tags.find`),value:u.value,onInput:({currentTarget:e})=>u.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),m(i(d,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),p.map(({value:e,label:t})=>a(C,{bare:!0,small:!0,onClick:({currentTarget:t})=>m(e,t),children:t},e)),p.length===0&&a(`p`,{class:`soft`,children:t(`choose.none`)})]})]})}
export{ar as A,ta as C,U as D,H as E,F as M,ct as N,or as O,ia as S,q as T,da as _,ll as a,na as b,lc as c,oc as d,ec as f,to as g,rs as h,dl as i,ut as j,rr as k,rc as l,cs as m,ul as n,cl as o,tc as p,eu as r,sl as s,nu as t,ac as u,la as v,J as w,Y as x,aa as y};