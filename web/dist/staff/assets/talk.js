import{A as e,Ar as t,Bn as n,Ct as r,Dr as i,Er as a,Ft as o,G as s,Gn as c,Gr as l,Gt as u,It as d,Jn as f,Jr as p,Jt as m,Kn as h,Kt as g,Lr as _,Lt as v,Mr as y,N as b,Nt as x,P as S,Pr as C,Pt as w,Qr as T,St as E,T as D,Tn as O,Tr as ee,Vr as k,Vt as te,Wn as ne,Zr as A,ai as re,cn as ie,dr as ae,er as oe,hn as se,jr as ce,kt as le,ni as j,qr as ue,ti as M,tn as de,ur as et,vr as tt,wn as N,wr as nt,wt as rt,xr as P,yn as it,zn as F}from"./shared.js";function at({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function ot(e,{picked:t=[],values:n={}}){let r=at(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var st=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function I(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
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
,L=String.raw`\p{sc=Latin}\d`
,dt=`[${L}-]{1,63}`
,en=String.raw`[${L}][${L}._%+'-]{0,63}@(?:${dt}\.){1,8}\p{sc=Latin}{2,24}`
,R=RegExp(`(${ut})|${en}`,`giu`)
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
function z(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var sn=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,cn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,B=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function ln(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(en,`gu`))?.some(e=>e!==o))return!0;let s=B(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&un(a).some(e=>typeof e!=`string`&&B(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(sn)??[]).some(e=>!cn.test(e)&&!`.${s}`.endsWith(`.${B(`https://${e}`)}`))}
function un(e){let t=[]
,n=0
;R.lastIndex=0;
for(let r=0
;r<rn;r+=1){let r=R.exec(e)
;if(!r)break;let i=r[1]?on(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,R.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var V=ue(null)
,dn=8
,er
;async function tr(){for(let e=0
;e<dn&&!V.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,et).href
;try{V.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}er=void 0
}
function nr(){return V.peek()?Promise.resolve():er??=tr()}
function H({href:e,dir:t,children:n}){return N(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function U({text:e}){let t=p(()=>un(e),[e])
;return N(j,{children:t.map((e,t)=>typeof e==`string`?e:N(H,{href:e.href,dir:`ltr`,children:e.text},t))})}
function rr(e,t=!1){if(typeof e==`string`)return t?e:N(U,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?z(e.href??``):null
;if(n===`hr`)return N(`hr`,{});if(a&&ln(G(e),a)){let t=N(H,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[G(e),` (`,t,`)`]}let o=r.map(e=>rr(e,t||a!==null))
;return a?N(H,{href:a,children:o}):n===`a`?t||!e.href||e.href===G(e)?o:[o,` (${e.href})`]:re(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function W({text:e,markdown:t}){let n=t?V.value?.parse:void 0
,r=p(()=>n?.(e)?.map(e=>rr(e))??N(U,{text:e}),[e,n])
;return N(`div`,{class:`text`,dir:`auto`,children:r})}
var G=e=>typeof e==`string`?e:e.children.map(G).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ir=e=>V.value?.parse(e)?.map(G).join(``).trim()??e
,ar=(e,t)=>V.value?.toMarkup?.(e,t)??e
;function or({content:e,given:t,pick:n}){let{type:i,items:a,multiple:o,button:s}=e
,c=ct(a,({section:e=``})=>e)
,l=e=>c.map(([t,n])=>N(`div`,{class:`picks ${i}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&N(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?o?N(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&q(()=>n({picked:t}))(e)
},children:[l(e=>N(`label`,{class:`reply`,children:[N(`input`,{type:`checkbox`,name:`picked`,value:e.id}),N(sr,{item:e})]},e.id)),N(r,{type:`submit`,primary:!0,children:s||C(`write.send`)})]}):N(`div`,{class:`rich`,children:l(e=>N(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e.id??``]})),children:[N(sr,{item:e}),N(ie,{mirror:!0})]},e.id))}):N(j,{children:l(e=>N(K,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var sr=({item:{title:e,text:t}})=>N(`span`,{class:`grow`,dir:`auto`,children:[N(`b`,{children:e}),t&&N(`span`,{class:`soft`,children:t})]})
;function K({item:e,isPicked:t}){return N(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&N(x,{size:`small`}),e.title]})}
var q=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function cr({content:e,pictures:t}){return N(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>N(`div`,{class:`slide`,children:[t&&N(ei,{url:i??(e.type===`media`?a:void 0)}),a?N(dr,{url:a,title:n||ur(a)}):N(lr,{title:n,file:o}),r&&N(`span`,{class:`soft`,dir:`auto`,children:N(U,{text:r})})]},s))})}
var lr=({title:e,file:t})=>N(`span`,{class:`row`,"data-file":t,children:[N(g,{}),N(`b`,{dir:`auto`,children:e})]})
,ur=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function dr({url:e,title:t}){return/^https:\/\//i.test(e)?N(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[N(m,{size:`small`}),N(`span`,{class:`grow`,dir:`auto`,children:t}),N(ie,{mirror:!0})]}):N(`span`,{dir:`auto`,children:t})}
function ei({url:e}){return!e||!/^https:\/\//i.test(e)?null:N(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ti={email:`email`,phone:`tel`,date:`date`}
,ni={email:`email`,phone:`tel`}
,ri=({at:e=``,minutes:n})=>n?`${t(e)} – ${t(Date.parse(e)+n*6e4)}`:t(e)
,ii={quick_replies:or,list:or,time:function({content:e,given:t,pick:n}){return N(`div`,{class:`rich`,children:ct(e.items,({at:e=``})=>nt(e)).map(([e,r])=>N(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[N(`b`,{class:`section`,children:e}),r.map(e=>n?N(`button`,{type:`button`,class:`reply`,title:i(e.at??``),onClick:q(()=>n({picked:[e.id??``]})),children:ri(e)},e.id):N(K,{item:{title:ri(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return N(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>N(`li`,{class:`slide`,children:[r&&N(ei,{url:a}),N(`b`,{dir:`auto`,children:e}),i&&N(`span`,{class:`soft`,dir:`auto`,children:N(U,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?N(dr,{url:i,title:r},r):n?N(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e]})),children:r},e):N(K,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:i,button:a}=e
;return n?N(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&q(()=>n({values:r}))(e)
},children:[i.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>N(rt,{name:e,label:t,hint:n??(i?void 0:C(`form.optional`)),required:i,type:ti[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ni[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:C(`form.choose`)},e)),N(r,{type:`submit`,primary:!0,children:a||C(`write.send`)})]}):N(`dl`,{class:`filled`,children:i.map(({id:e=``,title:n})=>N(`div`,{children:[N(`dt`,{dir:`auto`,children:n}),N(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:cr,media:cr}
;function J({content:e,given:t,pick:n,pictures:r=!1}){let i=ii[e.type]
;return i?N(i,{content:e,given:t,pick:n,pictures:r}):null}
function ai({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return N(J,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:N(J,{content:r,given:o,pick:s?void 0:e=>n(ot(r,e),{to:i,...e}),pictures:!0})}
var oi={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function Y(e){return _(e?.nick||C(`talk.someone`))}
var si=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:C(e,{name:Y(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return C(`talk.retracted`);case`closed`:return C(oi[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?C(`talk.renamed`,{name:_(e.nick)}):e.kind===`file`?C(`talk.file`,{name:Y(t.party(e.by)),file:_(e.name)}):(e.kind,null);default:return e.type,null}}
,ci=1e3
,li=5e3
,ui=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),li),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+ci-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,di=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ea(e){let{draft:t,onSend:n,onTyping:i,onKey:a,before:o,after:s,focus:c}=e
,l=A(null)
,u=A(i)
;u.current=i;
let d=p(()=>new ui((e,t)=>u.current?.(e,t)),[])
,f=t.value
;T(()=>{let{current:e}=l
;e&&(e.value!==f&&(e.value=f),di||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f]),M(()=>(c&&l.current?.focus(),()=>d.stop()),[]);
let m=()=>{let e=l.current?.value.trimEnd()??``
;e.trim()&&(t.value=``,d.stop(),n(e),l.current?.focus())
}
;return N(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),m()
},children:[o,N(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??C(`write.label`),placeholder:e.hint??C(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!a?.(e)&&lt(e)&&(e.preventDefault(),m())
}}),s??N(r,{type:`submit`,primary:!0,iconLabel:C(`write.send`),icon:it,class:`send`})]})}
function ta(e){return e.type===`message`?ia(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var na={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ra=({kind:e})=>na[e]??!0
;function ia({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function aa({model:e,audience:t=`all`,low:n=!1,guard:i}){let{files:a}=e
,s=A(null)
,c=!!a?.limits.value?.allowed
,l=A(void 0)
,u=A(void 0)
;return u.current=e=>a?.add(e,t,i?.()),M(()=>void a?.loadLimits(),[a]),M(()=>{let e=s.current?.closest(`section`)
;if(a&&e&&c)return sa(e,e=>u.current?.(e))},[a,c]),!a||!c?null:N(j,{children:[N(`input`,{ref:s,type:`file`,hidden:!0,multiple:!0,accept:a.limits.value?.types.join(`,`),onClick:()=>l.current=i?.(),onChange:({currentTarget:e})=>{a.add(e.files??[],t,l.current),e.value=``
}}),N(r,{bare:!0,small:n,class:`attach`,iconLabel:C(`file.send`),icon:o,onClick:()=>s.current?.click()})]})}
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
;return n?.uploads.value.length?N(`div`,{class:`pending files`,role:`group`,"aria-label":C(`file.pending`),children:n.uploads.value.map(n=>N(ua,{upload:n,model:e,explain:t},n.id))}):null}
function ua({upload:{id:e,file:t,sent:n,audience:i,error:a},model:o,explain:s=ce}){let c=_(t.name)
,l=()=>o.files?.cancel(e)
;return N(`div`,{class:`message mine last ${a?`refused`:`sending`} ${i===`all`?``:`hushed`}`,children:[N(`div`,{class:`what file`,children:[N(g,{size:`large`}),N(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!a&&N(r,{bare:!0,small:!0,class:`drop`,iconLabel:C(`file.cancel`,{file:c}),icon:v,onClick:l}),!a&&N(`progress`,{max:t.size||1,value:n,"aria-label":C(`file.progress`,{file:c})})]}),a?N(`div`,{class:`why`,role:`alert`,children:[N(`p`,{children:s(a)}),!ca.includes(a.status??0)&&N(r,{onClick:()=>o.files?.retry(e),children:C(`file.again`)}),N(r,{bare:!0,onClick:l,children:C(`talk.throwAway`)})]}):N(`span`,{class:`at`,children:t.size>0&&C(`file.sent`,{sent:y(n),all:y(t.size)})})]})}
function da({model:e,onEdit:t,explain:n=ce,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return N(`div`,{class:`pending`,id:a,role:`group`,"aria-label":C(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return N(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[N(`div`,{class:`what`,...s?{tabIndex:0}:{},children:N(`p`,{class:`text`,dir:`auto`,children:N(U,{text:a.frame.content?I(o,a.frame.content):o})})}),s?N(eo,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):N(`span`,{class:`at state`,children:[N(d,{size:`small`}),C(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function eo({entry:e,reason:t,model:n,onEdit:i}){return N(`div`,{class:`why`,role:`alert`,children:[N(`p`,{children:t}),e.frame.text!==void 0&&N(r,{class:`take-back`,onClick:()=>i(n.withdraw(e),e),children:C(`talk.takeBack`)}),N(r,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:C(`talk.throwAway`)})]})}
function to({model:e}){return N(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return N(`div`,{class:`message theirs last`,children:[N(E,{name:r?.nick??``,highlighted:r?.role!==`customer`}),N(`div`,{class:`what`,children:[N(`span`,{class:`unseen`,children:C(`talk.typing`,{name:Y(r)})}),n?N(`span`,{class:`preview`,dir:`auto`,children:n}):N(`span`,{class:`dots`,"aria-hidden":`true`,children:[N(`i`,{}),N(`i`,{}),N(`i`,{})]})]})]},t)})})}
function no({label:e,by:t,model:n}){return e?N(`p`,{class:`author`,children:e}):N(`span`,{class:`unseen`,children:[n.isMine(t)?C(`talk.you`):Y(n.parties.value.get(t??0)),`: `]})}
var ro=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function io(e){let t=e.split(`

`)
,n=[]
;for(;ro.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var ao=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function oo({text:e}){let t=e=>N(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>N(`td`,{children:N(U,{text:e})},t))})
;return N(`div`,{class:`text`,dir:`auto`,children:e.split(ao).map((e,n)=>n%2==1&&/\S\t/.test(e)?N(`table`,{children:N(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):N(U,{text:e},n))})}
function so({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,o=e.by===void 0||a!==void 0&&a!==`customer`
,s=e.type===`message`&&e.email
,c=i?i.text:r||(s?`…`:``)
,l=t.events.peek()[0]
,[u,d]=o&&l?.type===`created`&&l.channel&&l.data[`customer.subject`]?io(c):[c,``]
;return N(j,{children:[s&&!o?N(oo,{text:c}):N(W,{text:u,markdown:o}),d&&N(W,{text:d,markdown:!1}),i&&N(`p`,{class:`original`,children:n(i.until)})]})}
var co=({at:e})=>N(`time`,{dateTime:e,title:i(e),children:t(e)})
;function lo({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return N(es,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&N(ai,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
,p=s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`
;return N(`div`,{class:`message ${p} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?N(E,{name:l?.nick??``,highlighted:!f,...f?{icon:le}:{}}):N(`span`,{class:`face none`})),N(`div`,{class:`what`,children:[N(no,{label:i,by:o.by,model:t}),N(so,{event:o,model:t,original:a,shown:u?I(o.text,u):ia(o)}),!n&&d]}),n&&d,N(`span`,{class:`at`,children:[s&&N(uo,{seq:o.seq,model:t}),N(co,{at:o.at})]})]})}
function uo({seq:e,model:t}){let n=t.read.value>=e
;return N(j,{children:[N(n?w:x,{size:`small`}),N(`span`,{class:`mark`,children:C(n?`talk.read`:`talk.sent`)})]})}
function es({event:e,to:t,...n}){return N(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[N(u,{}),N(`div`,{class:`what`,children:[N(`b`,{children:t}),N(so,{event:e,...n})]}),N(`span`,{class:`at`,children:N(co,{at:e.at})})]})}
function ts({event:e,model:t}){let{url:n}=e
;return N(`p`,{class:`event`,"data-seq":e.seq,children:[C(`talk.shared`,{name:t.isMine(e.by)?C(`talk.you`):Y(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?N(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):N(`span`,{dir:`auto`,children:n})]})}
var ns=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function rs({event:e,model:n,isGone:r,whisper:a,author:o,isStaff:s,children:c}){let{name:l,bytes:d,mime:f,seq:p,by:m,at:h}=e
,v=n.isMine(m)
,b=k(!1)
,x=()=>n.files?.link(p,!0).then(({url:e})=>{b.value=!1,location.assign(`${e}?download=1`)
},()=>b.value=!0)
,S=ns.includes(f)&&!!n.files&&!b.value
;return N(`div`,{class:`message shared last ${a?`whisper`:v?`mine`:`theirs ${n.party(m)?.role??``}`}`,"data-seq":p,"data-id":e.id,children:[a&&N(u,{}),!a&&!v&&N(E,{name:n.party(m)?.nick??``,highlighted:!0}),N(`div`,{class:`what ${S&&!r?`picture`:`file`}`,children:[a?N(`b`,{children:a}):N(no,{label:o,by:m,model:n}),r?N(`p`,{class:`soft`,children:C(`file.gone`,{file:_(l)})}):S?N(is,{seq:p,name:l,model:n,onError:()=>b.value=!0}):N(`button`,{type:`button`,class:`open`,onClick:x,disabled:!n.files,children:[N(g,{size:`large`}),N(`span`,{class:`cut`,dir:`auto`,children:l}),N(`span`,{class:`soft`,children:y(d)}),n.files&&N(te,{}),n.files&&N(`span`,{class:`unseen`,children:C(`file.save`)})]}),c,b.value&&!r&&N(`p`,{class:`trouble`,children:C(`file.trouble`)})]}),N(`span`,{class:`at`,children:[v&&!a&&!r&&N(uo,{seq:p,model:n}),N(`time`,{dateTime:h,title:i(h),children:t(h)}),!r&&n.files?.through===``&&(v||s)&&N(as,{seq:p,name:l,model:n})]})]})}
function is({seq:e,name:t,model:n,onError:r}){let i=k(``)
,a=k(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;M(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return N(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":C(`file.open`,{file:_(t)}),children:N(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function as({seq:e,name:t,model:n}){let i=k(!1)
,a=()=>i.value=!1
;return N(j,{children:[N(r,{bare:!0,small:!0,iconLabel:C(`file.options`,{file:_(t)}),icon:de,"aria-expanded":i.value,onClick:()=>i.value=!i.value}),i.value&&N(r,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(a),children:C(`file.sure`)})]})}
var os=ue(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(os.value).getDate()&&(os.value=Date.now())
},3e4);
function ss({at:e}){return N(`p`,{class:`day`,children:nt(e,os.value)})}
var X=e=>`e${e.seq}`
;function cs(e,{model:t,describe:n,unread:r}){let i=[]
,o=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,s
;for(let c
 of e){let e=ls(c,t,n,o)
;e&&(s&&a(s.at,c.at)===0||i.push({kind:`day`,key:`d${c.seq}`,at:c.at}),r!==void 0&&c.seq>=r&&(s?.seq??0)<r&&i.push({kind:`new`,key:`new`}),us(i.at(-1),e),i.push(e),s=c)
}return i}
function ls(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function us(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,ds=80
;function ec({model:e,events:t=e.events,Row:n=tc,fold:r=e=>e,describe:i=si,whisper:a,author:o,original:s,customer:c,unread:u,pinned:d=0,id:f,children:m}){let h=A(null)
,g=A(!0)
,_=A(0)
,v=A(0)
,y=k(Z)
,b=p(()=>l(()=>(e.parties.value,r(cs(t.value,{model:e,describe:t=>i(t,e),unread:u})))),[e,t,i,u])
,x=p(()=>l(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=b.value.slice(-y.value-d)
,w=S.length<b.value.length
,E=()=>{let{current:e}=h
;e&&g.current&&!d&&(e.scrollTop=e.scrollHeight)
}
,D=()=>{let{current:e}=h
;e&&w&&(v.current=e.scrollHeight-e.scrollTop,y.value+=Z)
}
;return T(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),T(()=>{x&&(g.current=!0)
},[x]),T(E),T(()=>void nr(),[]),M(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(E)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),N(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<ds
;g.current=n||g.current&&!t,e.scrollTop<ds?D():g.current&&y.value>Z&&(y.value=Z)
},tabIndex:0,role:`group`,"aria-label":C(`talk.messages`),children:N(`div`,{class:o?`flow authored`:`flow`,children:[w&&N(`button`,{type:`button`,class:`button bare earlier`,onClick:D,children:C(`talk.earlier`)}),N(`div`,{class:`log`,id:f,role:`log`,"aria-label":C(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>N(n,{row:t,model:e,whisper:a,author:o,original:s,customer:c},t.key))}),m]})})}
function tc({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return N(ss,{at:e.at});case`new`:return N(`p`,{class:`fresh`,children:C(`talk.new`)});case`line`:return N(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return N(ts,{event:e.event,model:t});case`file`:return N(rs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return N(lo,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var nc=(e,t)=>{switch(e.type){case`queued`:return P(`event.queued`,{queue:e.queue});case`offered`:return P(`event.offered`,{agent:e.agent});case`assigned`:return P(`event.assigned`,{agent:e.agent});case`concluded`:return P(`event.concluded`,{agent:e.agent});case`transferred`:return P(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return P(`event.disposition`,{code:e.code});case`data`:return P(`event.data`,{data:ic(e.set)});case`idle_alert`:return P(`event.idle`);case`stopped`:return P(`event.stopped`);default:return e.type,si(e,t)}}
;function rc(e){let t=tt(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?P(`event.customerData`,{name:_(t)}):t}
var ic=(e={})=>Object.entries(e).map(([e,t])=>`${rc(e)} = ${_(String(t))}`).join(`, `)
,ac=e=>P(`talk.original`,{time:t(e)})
;function oc(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?_(e.by_staff?O(r):r):Y(n)
;return e.type===`note`?n||r?P(`event.toColleagues`,{name:i}):P(`event.note`):typeof e.audience==`object`?P(`event.toOne`,{name:i,only:Y(t.party(e.audience.only))}):e.audience===`staff`?P(`event.toColleagues`,{name:i}):e.audience===`supervisors`?P(`event.toSupervisors`,{name:i}):null}
function sc(e,t){switch(e.type){case`identified`:return tl(e,t);case`consult_requested`:{let n=Q(e,t)
,r=P(`event.invited.${e.mode}`,{from:n,to:lc(e.target)})
;return e.note?`${r}: ${_(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return uc(e,t)?.mode===`consult`?P(`event.consultBegan`,{name:O(e.agent)}):null;case`consult_ended`:return rl(e,t);case`parked`:{let t=P(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:ee(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${h(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:P(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?P(`event.assigned`,{agent:O(e.assignee)}):P(`event.inInbox`);case`seen`:return null;case`completing`:return P(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?P(`event.undone`,{name:Q(e,t)}):P(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:P(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${c(e)}`),...e.removed.map(e=>`−${c(e)}`)]
;return P(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`reply_deadline_missed`:return P(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?P(`event.followedUp`):P(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,cc(e,t)}}
function cc(e,t){if(e.type===`assigned`&&e.via)return P(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:O(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&dc(e,t))||e.type===`joined`&&el(e.party,t)||e.type===`left`&&el(t.party(e.party),t))return null}
var lc=e=>_(`agent`in e?O(e.agent):F(e.queue))
;function Q({by:e,by_staff:t,by_integration:n},r){return _(r.party(e)?.nick||(t?O(t):n)||P(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var uc=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,dc=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,el=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function tl(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:P(`event.relinked`):P(e.verified?`event.identifiedVerified`:`event.identified`)}
var nl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function rl(e,t){let n=uc(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?P(`event.consultEnded`,{name:O(r.agent)}):null:P(nl[e.why]??`event.invitationCancelled`,{name:lc(n.target)})}
var il=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function al(e,t){switch(e.type){case`queued`:return{...e,queue:F(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:O(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:ne(n.step,il(t))}}:{...e,to:`agent`in n?{agent:O(n.agent)}:{queue:F(n.queue)}}}case`disposition`:return{...e,code:n(e.code)};default:return e}}
var ol=[`offered`,`assigned`]
,sl=(t,n)=>{let r=sc(t,n)
;return r===void 0?t.type===`data`&&t.set?.[`system.deferred`]?e(t.set):t.type===`data`&&t.set?.[`system.knowledge`]?null:t.type===`data`&&t.set?.[`system.returned_wait`]?P(`event.waitReturned`):ol.includes(t.type)?null:nc(al(t,n),n):r}
;function cl({by:e,by_staff:t,by_integration:n},r){let i=r.parties.value.get(e??0)
,a=i?.role??(t?`agent`:n?`integration`:`flow`)
,o=i?.nick||(t?O(t):n)
;return[a!==`flow`&&(a!==`customer`||b(o))&&o&&_(o),P(`role.${a}`)].filter(Boolean).join(` · `)}
async function ll(e,t=``){return(await f(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var ul=(e,t)=>new s({session:e,store:new ae(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===oe.peek()?.agent,token:()=>oe.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function dl(e,t=``){let n=await ll(e,t)
,r=ul(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var eu=12
;function tu({label:e,addLabel:t,tags:n,available:i,onChange:a,id:o}){let s=k(``)
,l=i.filter(e=>!n.includes(e)).map(e=>({value:e,label:c(e)}))
,u=a&&l.length>0
;if(n.length===0&&!u)return null;let d=D(l,s.value).slice(0,eu)
,f=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),s.value=``,a?.({add:[e]}))
}
;return N(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>N(`span`,{class:`chip`,children:[c(e),a&&N(`button`,{type:`button`,"aria-label":P(`tags.remove`,{tag:c(e)}),onClick:()=>a({remove:[e]}),children:N(v,{size:`small`})})]},e)),u&&N(S,{...o?{id:o}:{},label:t,icon:se,worded:!0,children:[N(`input`,{class:`field`,"aria-label":P(`tags.find`),placeholder:P(`tags.find`),value:s.value,onInput:({currentTarget:e})=>s.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),f(D(l,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),d.map(({value:e,label:t})=>N(r,{bare:!0,small:!0,onClick:({currentTarget:t})=>f(e,t),children:t},e)),d.length===0&&N(`p`,{class:`soft`,children:P(`choose.none`)})]})]})}
export{lt as A,Y as C,ar as D,W as E,st as M,nr as O,ea as S,U as T,la as _,cl as a,ia as b,rc as c,ec as d,tc as f,da as g,to as h,ul as i,I as j,ir as k,ac as l,rs as m,ll as n,sl as o,cs as p,dl as r,lc as s,tu as t,oc as u,aa as v,J as w,ra as x,ta as y};