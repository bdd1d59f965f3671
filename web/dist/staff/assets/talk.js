import{Ar as e,Bn as t,D as n,Dr as r,En as i,Er as a,Et as o,F as s,Ft as c,Gn as l,Gr as u,I as d,It as f,Jn as p,Jr as m,Jt as h,Kn as g,Lr as _,Lt as v,M as y,Mr as b,Pr as x,Qr as S,Rt as C,Tn as w,Tr as T,Tt as E,Ut as D,Vr as O,Wn as k,Xt as ee,Zr as A,ai as te,bn as ne,dr as re,er as ie,gn as ae,jr as oe,jt as se,ln as ce,ni as j,nn as le,q as ue,qr as de,qt as et,ti as M,ur as tt,vr as nt,wr as rt,wt as N,xr as P,zn as F,zt as it}from"./shared.js";function at({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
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
,ln=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function un(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(en,`gu`))?.some(e=>e!==o))return!0;let s=ln(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&dn(a).some(e=>typeof e!=`string`&&ln(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(sn)??[]).some(e=>!cn.test(e)&&!`.${s}`.endsWith(`.${ln(`https://${e}`)}`))}
function dn(e){let t=[]
,n=0
;R.lastIndex=0;
for(let r=0
;r<rn;r+=1){let r=R.exec(e)
;if(!r)break;let i=r[1]?on(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,R.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var B=de(null)
,er=8
,tr
;async function nr(){for(let e=0
;e<er&&!B.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,tt).href
;try{B.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}tr=void 0
}
function rr(){return B.peek()?Promise.resolve():tr??=nr()}
function V({href:e,dir:t,children:n}){return w(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function H({text:e}){let t=m(()=>dn(e),[e])
;return w(j,{children:t.map((e,t)=>typeof e==`string`?e:w(V,{href:e.href,dir:`ltr`,children:e.text},t))})}
function ir(e,t=!1){if(typeof e==`string`)return t?e:w(H,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?z(e.href??``):null
;if(n===`hr`)return w(`hr`,{});if(a&&un(W(e),a)){let t=w(V,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[W(e),` (`,t,`)`]}let o=r.map(e=>ir(e,t||a!==null))
;return a?w(V,{href:a,children:o}):n===`a`?t||!e.href||e.href===W(e)?o:[o,` (${e.href})`]:te(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function U({text:e,markdown:t}){let n=t?B.value?.parse:void 0
,r=m(()=>n?.(e)?.map(e=>ir(e))??w(H,{text:e}),[e,n])
;return w(`div`,{class:`text`,dir:`auto`,children:r})}
var W=e=>typeof e==`string`?e:e.children.map(W).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ar=e=>B.value?.parse(e)?.map(W).join(``).trim()??e
,or=(e,t)=>B.value?.toMarkup?.(e,t)??e
;function sr({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=ct(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>w(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&w(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?w(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&K(()=>n({picked:t}))(e)
},children:[c(e=>w(`label`,{class:`reply`,children:[w(`input`,{type:`checkbox`,name:`picked`,value:e.id}),w(cr,{item:e})]},e.id)),w(E,{type:`submit`,primary:!0,children:o||x(`write.send`)})]}):w(`div`,{class:`rich`,children:c(e=>w(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e.id??``]})),children:[w(cr,{item:e}),w(ce,{mirror:!0})]},e.id))}):w(j,{children:c(e=>w(G,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var cr=({item:{title:e,text:t}})=>w(`span`,{class:`grow`,dir:`auto`,children:[w(`b`,{children:e}),t&&w(`span`,{class:`soft`,children:t})]})
;function G({item:e,isPicked:t}){return w(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&w(c,{size:`small`}),e.title]})}
var K=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function lr({content:e,pictures:t}){return w(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>w(`div`,{class:`slide`,children:[t&&w(ti,{url:i??(e.type===`media`?a:void 0)}),a?w(ei,{url:a,title:n||dr(a)}):w(ur,{title:n,file:o}),r&&w(`span`,{class:`soft`,dir:`auto`,children:w(H,{text:r})})]},s))})}
var ur=({title:e,file:t})=>w(`span`,{class:`row`,"data-file":t,children:[w(h,{}),w(`b`,{dir:`auto`,children:e})]})
,dr=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function ei({url:e,title:t}){return/^https:\/\//i.test(e)?w(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[w(ee,{size:`small`}),w(`span`,{class:`grow`,dir:`auto`,children:t}),w(ce,{mirror:!0})]}):w(`span`,{dir:`auto`,children:t})}
function ti({url:e}){return!e||!/^https:\/\//i.test(e)?null:w(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ni={email:`email`,phone:`tel`,date:`date`}
,ri={email:`email`,phone:`tel`}
,ii=({at:t=``,minutes:n})=>n?`${e(t)} – ${e(Date.parse(t)+n*6e4)}`:e(t)
,ai={quick_replies:sr,list:sr,time:function({content:e,given:t,pick:n}){return w(`div`,{class:`rich`,children:ct(e.items,({at:e=``})=>rt(e)).map(([e,i])=>w(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[w(`b`,{class:`section`,children:e}),i.map(e=>n?w(`button`,{type:`button`,class:`reply`,title:r(e.at??``),onClick:K(()=>n({picked:[e.id??``]})),children:ii(e)},e.id):w(G,{item:{title:ii(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return w(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>w(`li`,{class:`slide`,children:[r&&w(ti,{url:a}),w(`b`,{dir:`auto`,children:e}),i&&w(`span`,{class:`soft`,dir:`auto`,children:w(H,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?w(ei,{url:i,title:r},r):n?w(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e]})),children:r},e):w(G,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?w(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&K(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>w(o,{name:e,label:t,hint:n??(i?void 0:x(`form.optional`)),required:i,type:ni[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ri[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:x(`form.choose`)},e)),w(E,{type:`submit`,primary:!0,children:i||x(`write.send`)})]}):w(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>w(`div`,{children:[w(`dt`,{dir:`auto`,children:n}),w(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:lr,media:lr}
;function q({content:e,given:t,pick:n,pictures:r=!1}){let i=ai[e.type]
;return i?w(i,{content:e,given:t,pick:n,pictures:r}):null}
function oi({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return w(q,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:w(q,{content:r,given:o,pick:s?void 0:e=>n(ot(r,e),{to:i,...e}),pictures:!0})}
var si={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function J(e){return _(e?.nick||x(`talk.someone`))}
var ci=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:x(e,{name:J(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return x(`talk.retracted`);case`closed`:return x(si[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?x(`talk.renamed`,{name:_(e.nick)}):e.kind===`file`?x(`talk.file`,{name:J(t.party(e.by)),file:_(e.name)}):(e.kind,null);default:return e.type,null}}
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
;function ta(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=A(null)
,l=A(r)
;l.current=r;
let u=m(()=>new di((e,t)=>l.current?.(e,t)),[])
,d=t.value
;S(()=>{let{current:e}=c
;e&&(e.value!==d&&(e.value=d),ea||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[d]),M(()=>(s&&c.current?.focus(),()=>u.stop()),[]);
let f=()=>{let e=c.current?.value.trimEnd()??``
;e.trim()&&(t.value=``,u.stop(),n(e),c.current?.focus())
}
;return w(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),f()
},children:[a,w(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??x(`write.label`),placeholder:e.hint??x(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,u.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&lt(e)&&(e.preventDefault(),f())
}}),o??w(E,{type:`submit`,primary:!0,iconLabel:x(`write.send`),icon:ne,class:`send`})]})}
function na(e){return e.type===`message`?Y(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ra={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ia=({kind:e})=>ra[e]??!0
;function Y({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function aa({model:e,audience:t=`all`,low:n=!1,guard:r}){let{files:i}=e
,a=A(null)
,o=!!i?.limits.value?.allowed
,s=A(void 0)
,c=A(void 0)
;return c.current=e=>i?.add(e,t,r?.()),M(()=>void i?.loadLimits(),[i]),M(()=>{let e=a.current?.closest(`section`)
;if(i&&e&&o)return sa(e,e=>c.current?.(e))},[i,o]),!i||!o?null:w(j,{children:[w(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:i.limits.value?.types.join(`,`),onClick:()=>s.current=r?.(),onChange:({currentTarget:e})=>{i.add(e.files??[],t,s.current),e.value=``
}}),w(E,{bare:!0,small:n,class:`attach`,iconLabel:x(`file.send`),icon:v,onClick:()=>a.current?.click()})]})}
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
;return n?.uploads.value.length?w(`div`,{class:`pending files`,role:`group`,"aria-label":x(`file.pending`),children:n.uploads.value.map(n=>w(ua,{upload:n,model:e,explain:t},n.id))}):null}
function ua({upload:{id:e,file:t,sent:n,audience:r,error:i},model:a,explain:o=oe}){let s=_(t.name)
,c=()=>a.files?.cancel(e)
;return w(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[w(`div`,{class:`what file`,children:[w(h,{size:`large`}),w(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&w(E,{bare:!0,small:!0,class:`drop`,iconLabel:x(`file.cancel`,{file:s}),icon:it,onClick:c}),!i&&w(`progress`,{max:t.size||1,value:n,"aria-label":x(`file.progress`,{file:s})})]}),i?w(`div`,{class:`why`,role:`alert`,children:[w(`p`,{children:o(i)}),!ca.includes(i.status??0)&&w(E,{onClick:()=>a.files?.retry(e),children:x(`file.again`)}),w(E,{bare:!0,onClick:c,children:x(`talk.throwAway`)})]}):w(`span`,{class:`at`,children:t.size>0&&x(`file.sent`,{sent:b(n),all:b(t.size)})})]})}
function da({model:e,onEdit:t,explain:n=oe,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return w(`div`,{class:`pending`,id:a,role:`group`,"aria-label":x(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return w(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[w(`div`,{class:`what`,...s?{tabIndex:0}:{},children:w(`p`,{class:`text`,dir:`auto`,children:w(H,{text:a.frame.content?I(o,a.frame.content):o})})}),s?w(eo,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):w(`span`,{class:`at state`,children:[w(C,{size:`small`}),x(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function eo({entry:e,reason:t,model:n,onEdit:r}){return w(`div`,{class:`why`,role:`alert`,children:[w(`p`,{children:t}),e.frame.text!==void 0&&w(E,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:x(`talk.takeBack`)}),w(E,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:x(`talk.throwAway`)})]})}
function to({model:e}){return w(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return w(`div`,{class:`message theirs last`,children:[w(N,{name:r?.nick??``,highlighted:r?.role!==`customer`}),w(`div`,{class:`what`,children:[w(`span`,{class:`unseen`,children:x(`talk.typing`,{name:J(r)})}),n?w(`span`,{class:`preview`,dir:`auto`,children:n}):w(`span`,{class:`dots`,"aria-hidden":`true`,children:[w(`i`,{}),w(`i`,{}),w(`i`,{})]})]})]},t)})})}
function no({label:e,by:t,model:n}){return e?w(`p`,{class:`author`,children:e}):w(`span`,{class:`unseen`,children:[n.isMine(t)?x(`talk.you`):J(n.parties.value.get(t??0)),`: `]})}
var ro=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
;function io(e){let t=e.split(`

`)
,n=[]
;for(;ro.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}
var ao=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function oo({text:e}){let t=e=>w(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>w(`td`,{children:w(H,{text:e})},t))})
;return w(`div`,{class:`text`,dir:`auto`,children:e.split(ao).map((e,n)=>n%2==1&&/\S\t/.test(e)?w(`table`,{children:w(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):w(H,{text:e},n))})}
function so({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,o=e.by===void 0||a!==void 0&&a!==`customer`
,s=e.type===`message`&&e.email
,c=i?i.text:r||(s?`…`:``)
,l=t.events.peek()[0]
,[u,d]=o&&l?.type===`created`&&l.channel&&l.data[`customer.subject`]?io(c):[c,``]
;return w(j,{children:[s&&!o?w(oo,{text:c}):w(U,{text:u,markdown:o}),d&&w(U,{text:d,markdown:!1}),i&&w(`p`,{class:`original`,children:n(i.until)})]})}
var co=({at:t})=>w(`time`,{dateTime:t,title:r(t),children:e(t)})
;function lo({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return w(es,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&w(oi,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
,p=s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`
;return w(`div`,{class:`message ${p} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?w(N,{name:l?.nick??``,highlighted:!f,...f?{icon:se}:{}}):w(`span`,{class:`face none`})),w(`div`,{class:`what`,children:[w(no,{label:i,by:o.by,model:t}),w(so,{event:o,model:t,original:a,shown:u?I(o.text,u):Y(o)}),!n&&d]}),n&&d,w(`span`,{class:`at`,children:[s&&w(uo,{seq:o.seq,model:t}),w(co,{at:o.at})]})]})}
function uo({seq:e,model:t}){let n=t.read.value>=e
;return w(j,{children:[w(n?f:c,{size:`small`}),w(`span`,{class:`mark`,children:x(n?`talk.read`:`talk.sent`)})]})}
function es({event:e,to:t,...n}){return w(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[w(et,{}),w(`div`,{class:`what`,children:[w(`b`,{children:t}),w(so,{event:e,...n})]}),w(`span`,{class:`at`,children:w(co,{at:e.at})})]})}
function ts({event:e,model:t}){let{url:n}=e
;return w(`p`,{class:`event`,"data-seq":e.seq,children:[x(`talk.shared`,{name:t.isMine(e.by)?x(`talk.you`):J(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?w(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):w(`span`,{dir:`auto`,children:n})]})}
var ns=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function rs({event:t,model:n,isGone:i,whisper:a,author:o,isStaff:s,children:c}){let{name:l,bytes:u,mime:d,seq:f,by:p,at:m}=t
,g=n.isMine(p)
,v=O(!1)
,y=()=>n.files?.link(f,!0).then(({url:e})=>{v.value=!1,location.assign(`${e}?download=1`)
},()=>v.value=!0)
,S=ns.includes(d)&&!!n.files&&!v.value
;return w(`div`,{class:`message shared last ${a?`whisper`:g?`mine`:`theirs ${n.party(p)?.role??``}`}`,"data-seq":f,"data-id":t.id,children:[a&&w(et,{}),!a&&!g&&w(N,{name:n.party(p)?.nick??``,highlighted:!0}),w(`div`,{class:`what ${S&&!i?`picture`:`file`}`,children:[a?w(`b`,{children:a}):w(no,{label:o,by:p,model:n}),i?w(`p`,{class:`soft`,children:x(`file.gone`,{file:_(l)})}):S?w(is,{seq:f,name:l,model:n,onError:()=>v.value=!0}):w(`button`,{type:`button`,class:`open`,onClick:y,disabled:!n.files,children:[w(h,{size:`large`}),w(`span`,{class:`cut`,dir:`auto`,children:l}),w(`span`,{class:`soft`,children:b(u)}),n.files&&w(D,{}),n.files&&w(`span`,{class:`unseen`,children:x(`file.save`)})]}),c,v.value&&!i&&w(`p`,{class:`trouble`,children:x(`file.trouble`)})]}),w(`span`,{class:`at`,children:[g&&!a&&!i&&w(uo,{seq:f,model:n}),w(`time`,{dateTime:m,title:r(m),children:e(m)}),!i&&n.files?.through===``&&(g||s)&&w(as,{seq:f,name:l,model:n})]})]})}
function is({seq:e,name:t,model:n,onError:r}){let i=O(``)
,a=O(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;M(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return w(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":x(`file.open`,{file:_(t)}),children:w(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function as({seq:e,name:t,model:n}){let r=O(!1)
,i=()=>r.value=!1
;return w(j,{children:[w(E,{bare:!0,small:!0,iconLabel:x(`file.options`,{file:_(t)}),icon:le,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&w(E,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:x(`file.sure`)})]})}
var X=de(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(X.value).getDate()&&(X.value=Date.now())
},3e4);
function os({at:e}){return w(`p`,{class:`day`,children:rt(e,X.value)})}
var Z=e=>`e${e.seq}`
;function ss(e,{model:t,describe:n,unread:r}){let i=[]
,o=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,s
;for(let c
 of e){let e=cs(c,t,n,o)
;e&&(s&&a(s.at,c.at)===0||i.push({kind:`day`,key:`d${c.seq}`,at:c.at}),r!==void 0&&c.seq>=r&&(s?.seq??0)<r&&i.push({kind:`new`,key:`new`}),ls(i.at(-1),e),i.push(e),s=c)
}return i}
function cs(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:Z(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:Z(e),event:e};if(e.type===`notice`&&e.kind===`file`&&e.here)return{kind:`file`,key:Z(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:Z(e),event:e,text:i}}
function ls(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Q=120
,us=80
;function ds({model:e,events:t=e.events,Row:n=ec,fold:r=e=>e,describe:i=ci,whisper:a,author:o,original:s,customer:c,unread:l,pinned:d=0,id:f,children:p}){let h=A(null)
,g=A(!0)
,_=A(0)
,v=A(0)
,y=O(Q)
,b=m(()=>u(()=>(e.parties.value,r(ss(t.value,{model:e,describe:t=>i(t,e),unread:l})))),[e,t,i,l])
,C=m(()=>u(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,T=b.value.slice(-y.value-d)
,E=T.length<b.value.length
,D=()=>{let{current:e}=h
;e&&g.current&&!d&&(e.scrollTop=e.scrollHeight)
}
,k=()=>{let{current:e}=h
;e&&E&&(v.current=e.scrollHeight-e.scrollTop,y.value+=Q)
}
;return S(()=>{h.current&&v.current&&(h.current.scrollTop=h.current.scrollHeight-v.current),v.current=0
},[y.value]),S(()=>{C&&(g.current=!0)
},[C]),S(D),S(()=>void rr(),[]),M(()=>{let{current:e}=h
;if(!e)return;let t=new ResizeObserver(D)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[d]),w(`section`,{class:`roll`,ref:h,onScroll:()=>{let{current:e}=h
;if(!e)return;let t=e.scrollTop<_.current
;_.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<us
;g.current=n||g.current&&!t,e.scrollTop<us?k():g.current&&y.value>Q&&(y.value=Q)
},tabIndex:0,role:`group`,"aria-label":x(`talk.messages`),children:w(`div`,{class:o?`flow authored`:`flow`,children:[E&&w(`button`,{type:`button`,class:`button bare earlier`,onClick:k,children:x(`talk.earlier`)}),w(`div`,{class:`log`,id:f,role:`log`,"aria-label":x(`talk.messages`),"aria-relevant":`additions`,children:T.map(t=>w(n,{row:t,model:e,whisper:a,author:o,original:s,customer:c},t.key))}),p]})})}
function ec({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return w(os,{at:e.at});case`new`:return w(`p`,{class:`fresh`,children:x(`talk.new`)});case`line`:return w(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return w(ts,{event:e.event,model:t});case`file`:return w(rs,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return w(lo,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var tc=(e,t)=>{switch(e.type){case`queued`:return P(`event.queued`,{queue:e.queue});case`offered`:return P(`event.offered`,{agent:e.agent});case`assigned`:return P(`event.assigned`,{agent:e.agent});case`concluded`:return P(`event.concluded`,{agent:e.agent});case`transferred`:return P(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return P(`event.disposition`,{code:e.code});case`data`:return P(`event.data`,{data:rc(e.set)});case`idle_alert`:return P(`event.idle`);case`stopped`:return P(`event.stopped`);default:return e.type,ci(e,t)}}
;function nc(e){let t=nt(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?P(`event.customerData`,{name:_(t)}):t}
var rc=(e={})=>Object.entries(e).map(([e,t])=>`${nc(e)} = ${_(String(t))}`).join(`, `)
,ic=t=>P(`talk.original`,{time:e(t)})
;function ac(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,a=!n&&r?_(e.by_staff?i(r):r):J(n)
;return e.type===`note`?n||r?P(`event.toColleagues`,{name:a}):P(`event.note`):typeof e.audience==`object`?P(`event.toOne`,{name:a,only:J(t.party(e.audience.only))}):e.audience===`staff`?P(`event.toColleagues`,{name:a}):e.audience===`supervisors`?P(`event.toSupervisors`,{name:a}):null}
function oc(e,t){switch(e.type){case`identified`:return tl(e,t);case`consult_requested`:{let n=lc(e,t)
,r=P(`event.invited.${e.mode}`,{from:n,to:cc(e.target)})
;return e.note?`${r}: ${_(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return uc(e,t)?.mode===`consult`?P(`event.consultBegan`,{name:i(e.agent)}):null;case`consult_ended`:return rl(e,t);case`parked`:{let t=P(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:T(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${g(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:P(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?P(`event.assigned`,{agent:i(e.assignee)}):P(`event.inInbox`);case`seen`:return null;case`tags_changed`:{let t=[...e.added.map(e=>`+${l(e)}`),...e.removed.map(e=>`−${l(e)}`)]
;return P(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`reply_deadline_missed`:return P(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?P(`event.followedUp`):P(`event.followUpDismissed`,{name:lc(e,t)});default:return e.type,sc(e,t)}}
function sc(e,t){if(e.type===`assigned`&&e.via)return P(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:i(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&dc(e,t))||e.type===`joined`&&el(e.party,t)||e.type===`left`&&el(t.party(e.party),t))return null}
var cc=e=>_(`agent`in e?i(e.agent):F(e.queue))
;function lc({by:e,by_staff:t,by_integration:n},r){return _(r.party(e)?.nick||(t?i(t):n)||P(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var uc=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,dc=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,el=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function tl(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:P(`event.relinked`):P(e.verified?`event.identifiedVerified`:`event.identified`)}
var nl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function rl(e,t){let n=uc(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?P(`event.consultEnded`,{name:i(r.agent)}):null:P(nl[e.why]??`event.invitationCancelled`,{name:cc(n.target)})}
var il=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function al(e,n){switch(e.type){case`queued`:return{...e,queue:F(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:i(e.agent)};case`transferred`:{let{to:t}=e
;return`step`in t?{...e,to:{step:k(t.step,il(n))}}:{...e,to:`agent`in t?{agent:i(t.agent)}:{queue:F(t.queue)}}}case`disposition`:return{...e,code:t(e.code)};default:return e}}
var ol=[`offered`,`assigned`]
,sl=(e,t)=>{let n=oc(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?y(e.set):e.type===`data`&&e.set?.[`system.knowledge`]||ol.includes(e.type)?null:tc(al(e,t),t):n}
;function cl({by:e,by_staff:t,by_integration:n},r){let a=r.parties.value.get(e??0)
,o=a?.role??(t?`agent`:n?`integration`:`flow`)
,c=a?.nick||(t?i(t):n)
;return[o!==`flow`&&(o!==`customer`||s(c))&&c&&_(c),P(`role.${o}`)].filter(Boolean).join(` · `)}
async function ll(e,t=``){return(await p(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var ul=(e,t)=>new ue({session:e,store:new re(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===ie.peek()?.agent,token:()=>ie.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function dl(e,t=``){let n=await ll(e,t)
,r=ul(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var eu=12
;function tu({label:e,addLabel:t,tags:r,available:i,onChange:a,id:o}){let s=O(``)
,c=i.filter(e=>!r.includes(e)).map(e=>({value:e,label:l(e)}))
,u=a&&c.length>0
;if(r.length===0&&!u)return null;let f=n(c,s.value).slice(0,eu)
,p=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),s.value=``,a?.({add:[e]}))
}
;return w(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[r.map(e=>w(`span`,{class:`chip`,children:[l(e),a&&w(`button`,{type:`button`,"aria-label":P(`tags.remove`,{tag:l(e)}),onClick:()=>a({remove:[e]}),children:w(it,{size:`small`})})]},e)),u&&w(d,{...o?{id:o}:{},label:t,icon:ae,worded:!0,children:[w(`input`,{class:`field`,"aria-label":P(`tags.find`),placeholder:P(`tags.find`),value:s.value,onInput:({currentTarget:e})=>s.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),p(n(c,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),f.map(({value:e,label:t})=>w(E,{bare:!0,small:!0,onClick:({currentTarget:t})=>p(e,t),children:t},e)),f.length===0&&w(`p`,{class:`soft`,children:P(`choose.none`)})]})]})}
export{I as A,q as C,rr as D,or as E,ar as O,J as S,U as T,aa as _,cl as a,ia as b,nc as c,ds as d,ec as f,la as g,da as h,ul as i,st as j,lt as k,ic as l,to as m,ll as n,sl as o,rs as p,dl as r,cc as s,tu as t,ac as u,na as v,H as w,ta as x,Y as y};