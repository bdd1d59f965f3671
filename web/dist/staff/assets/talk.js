import{$r as e,Ar as ut,Bn as tn,Br as L,D as i,Dn as a,Dr as o,E as s,En as c,Et as l,F,Ft as d,Gn as f,Ir as p,It as m,Jn as h,Jt as g,K,Kn as v,Lr as y,Lt as b,Mr as x,N as ee,Nr as S,On as C,Rr as w,Rt as T,Tt as E,Ur as D,Ut as te,Wn as ne,Xt as re,Zr as ie,_n as ae,_r as oe,ci as O,di,ei as k,er,gr as le,ii as A,j as ue,jr as de,jt as et,qr as j,qt as tt,ri as M,rn,si as N,un,wr as it,wt as at,xn as ot,zn as P,zt as u}from"./shared.js";import{i as st}from"./macros.js";function ct({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function lt(e,{picked:t=[],values:n={}}){let r=ct(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var t=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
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
var n=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,r=String.raw`\p{sc=Latin}\d`
,nn=`[${r}-]{1,63}`
,nt=String.raw`[${r}][${r}._%+'-]{0,63}@(?:${nn}\.){1,8}\p{sc=Latin}{2,24}`
,R=RegExp(`(${n})|${nt}`,`giu`)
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
var rt=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,dn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,B=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function ce(e){let t=[]
,n=0
;R.lastIndex=0;
for(let r=0
;r<sn;r+=1){let r=R.exec(e)
;if(!r)break;let i=r[1]?ln(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,R.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var V=e(null)
,tr=8
,nr
;async function rr(){for(let e=0
;e<tr&&!V.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,le).href
;try{V.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}nr=void 0
}
function ir(){return V.peek()?Promise.resolve():nr??=rr()}
function H({href:e,dir:t,children:n}){return c(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function U({text:e}){let t=k(()=>ce(e),[e])
;return c(O,{children:t.map((e,t)=>typeof e==`string`?e:c(H,{href:e.href,dir:`ltr`,children:e.text},t))})}
function ar(e,t=!1){if(typeof e==`string`)return t?e:c(U,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?z(e.href??``):null
;if(n===`hr`)return c(`hr`,{});if(a&&function(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(nt,`gu`))?.some(e=>e!==o))return!0;let s=B(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&ce(a).some(e=>typeof e!=`string`&&B(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(rt)??[]).some(e=>!dn.test(e)&&!`.${s}`.endsWith(`.${B(`https://${e}`)}`))}(G(e),a)){let t=c(H,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[G(e),` (`,t,`)`]}let o=r.map(e=>ar(e,t||a!==null))
;return a?c(H,{href:a,children:o}):/^file:\d+$/.test(e.href??``)?[`[`,o,`]`]:n===`a`?t||!e.href||e.href===G(e)?o:[o,` (${e.href})`]:di(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function W({text:e,markdown:t}){let n=t?V.value?.parse:void 0
,r=k(()=>n?.(e)?.map(e=>ar(e))??c(U,{text:e}),[e,n])
;return c(`div`,{class:`text`,dir:`auto`,children:r})}
var G=e=>typeof e==`string`?e:e.children.map(G).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,or=e=>V.value?.parse(e)?.map(G).join(``).trim()??e
,sr=(e,t)=>V.value?.toMarkup(e,t)??e
;function cr({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=dt(i,({section:e=``})=>e)
,l=e=>s.map(([t,n])=>c(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&c(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?c(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&q(()=>n({picked:t}))(e)
},children:[l(e=>c(`label`,{class:`reply`,children:[c(`input`,{type:`checkbox`,name:`picked`,value:e.id}),c(lr,{item:e})]},e.id)),c(E,{type:`submit`,primary:!0,children:o||L(`write.send`)})]}):c(`div`,{class:`rich`,children:l(e=>c(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e.id??``]})),children:[c(lr,{item:e}),c(un,{mirror:!0})]},e.id))}):c(O,{children:l(e=>c(_,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var lr=({item:{title:e,text:t}})=>c(`span`,{class:`grow`,dir:`auto`,children:[c(`b`,{children:e}),t&&c(`span`,{class:`soft`,children:t})]})
;function _({item:e,isPicked:t}){return c(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&c(d,{size:`small`}),e.title]})}
var q=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function ur({content:e,pictures:t}){return c(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>c(`div`,{class:`slide`,children:[t&&c(ni,{url:i??(e.type===`media`?a:void 0)}),a?c(ti,{url:a,title:n||ei(a)}):c(dr,{title:n,file:o}),r&&c(`span`,{class:`soft`,dir:`auto`,children:c(U,{text:r})})]},s))})}
var dr=({title:e,file:t})=>c(`span`,{class:`row`,"data-file":t,children:[c(g,{}),c(`b`,{dir:`auto`,children:e})]})
,ei=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function ti({url:e,title:t}){return/^https:\/\//i.test(e)?c(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[c(re,{size:`small`}),c(`span`,{class:`grow`,dir:`auto`,children:t}),c(un,{mirror:!0})]}):c(`span`,{dir:`auto`,children:t})}
function ni({url:e}){return!e||!/^https:\/\//i.test(e)?null:c(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ri={email:`email`,phone:`tel`,date:`date`}
,ii={email:`email`,phone:`tel`}
,ai=({at:e=``,minutes:t})=>t?`${p(e)} – ${p(Date.parse(e)+t*6e4)}`:p(e)
,oi={quick_replies:cr,list:cr,time:function({content:e,given:t,pick:n}){return c(`div`,{class:`rich`,children:dt(e.items,({at:e=``})=>ut(e)).map(([e,r])=>c(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[c(`b`,{class:`section`,children:e}),r.map(e=>n?c(`button`,{type:`button`,class:`reply`,title:S(e.at??``),onClick:q(()=>n({picked:[e.id??``]})),children:ai(e)},e.id):c(_,{item:{title:ai(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return c(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>c(`li`,{class:`slide`,children:[r&&c(ni,{url:a}),c(`b`,{dir:`auto`,children:e}),i&&c(`span`,{class:`soft`,dir:`auto`,children:c(U,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?c(ti,{url:i,title:r},r):n?c(`button`,{type:`button`,class:`reply`,onClick:q(()=>n({picked:[e]})),children:r},e):c(_,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?c(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&q(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>c(l,{name:e,label:t,hint:n??(i?void 0:L(`form.optional`)),required:i,type:ri[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ii[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:L(`form.choose`)},e)),c(E,{type:`submit`,primary:!0,children:i||L(`write.send`)})]}):c(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>c(`div`,{children:[c(`dt`,{dir:`auto`,children:n}),c(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:ur,media:ur}
;function si({content:e,given:t,pick:n,pictures:r=!1}){let i=oi[e.type]
;return i?c(i,{content:e,given:t,pick:n,pictures:r}):null}
function ci({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return c(si,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:c(si,{content:r,given:o,pick:s?void 0:e=>n(lt(r,e),{to:i,...e}),pictures:!0})}
var li={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function J(e){return D(e?.nick||L(`talk.someone`))}
var ui=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:L(e,{name:J(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return L(`talk.retracted`);case`closed`:return L(li[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?L(`talk.renamed`,{name:D(e.nick)}):e.kind===`file`?L(`talk.file`,{name:J(t.party(e.by)),file:D(e.name)}):(e.kind,null);default:return e.type,null}}
,se=1e3
,ea=5e3
,ta=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),ea),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+se-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,na=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ra(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,l=M(null)
,F=M(r)
;F.current=r;
let d=k(()=>new ta((e,t)=>F.current?.(e,t)),[])
,f=t.value
;A(()=>{let{current:e}=l
;e&&(e.value!==f&&(e.value=f),na||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[f,!e.box]),N(()=>(s&&l.current?.focus(),()=>d.stop()),[]);
let p=()=>{let r=(l.current??t).value.trimEnd()
;(r.trim()||e.hasFiles)&&(e.keepsDraft||(t.value=``),d.stop(),n(r),l.current?.focus())
}
,m=e=>{!i?.(e)&&en(e)&&(e.preventDefault(),p())
}
;return c(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),p()
},children:[a,e.box?.(m,e=>d.typed(e))??c(`textarea`,{ref:l,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??L(`write.label`),placeholder:e.hint??L(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:m}),o??c(E,{type:`submit`,primary:!0,iconLabel:L(`write.send`),icon:ot,class:`send`})]})}
function ia(e){return e.type===`message`?sa(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var aa={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,oa=({kind:e})=>aa[e]??!0
;function sa({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
var Y=({at:e,sent_at:t})=>t&&t<e?t:e
;function ca({model:e,low:t=!1,onFiles:n}){let r=e?.files
,i=M(null)
,a=!e||!!r?.limits.value?.allowed
,o=M(n)
;return o.current=n,N(()=>void r?.loadLimits(),[r]),N(()=>{let e=i.current?.closest(`section, dialog`)
;return e?function(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=la(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t.current(n,!0))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=la(e.dataTransfer)
;n.length&&(e.preventDefault(),t.current(n))
}),()=>{i(!1),n.abort()
}}(e,o):void 0},[r,a]),a?c(O,{children:[c(`input`,{ref:i,type:`file`,hidden:!0,multiple:!0,accept:r?.limits.value?.types.join(`,`),onChange:({currentTarget:e})=>{n(la(e)),e.value=``
}}),c(E,{bare:!0,small:t,class:`attach`,iconLabel:L(`file.send`),icon:b,onClick:()=>i.current?.click()})]}):null}
var la=e=>[...e?.files??[]]
;function ua({files:e,onRemove:t}){return c(`div`,{class:`held`,"aria-live":`polite`,children:e.map((e,n)=>c(`span`,{class:`chip`,children:[c(`bdi`,{class:`cut`,children:e.name}),w(e.size),c(E,{bare:!0,small:!0,icon:u,iconLabel:L(`file.cancel`,{file:D(e.name)}),onClick:()=>t(n)})]},n))})}
var da=[410,413,415,422]
;function eo({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?c(`div`,{class:`pending files`,role:`group`,"aria-label":L(`file.pending`),children:n.uploads.value.map(n=>c(to,{upload:n,model:e,explain:t},n.id))}):null}
function to({upload:{id:e,file:t,sent:n,audience:r,error:i},model:a,explain:o=y}){let s=D(t.name)
,l=()=>a.files?.cancel(e)
;return c(`div`,{class:`message mine last ${i?`refused`:`sending`} ${r===`all`?``:`hushed`}`,children:[c(`div`,{class:`what file`,children:[c(g,{size:`large`}),c(`span`,{class:`cut grow`,dir:`auto`,children:t.name}),!i&&c(E,{bare:!0,small:!0,class:`drop`,iconLabel:L(`file.cancel`,{file:s}),icon:u,onClick:l}),!i&&c(`progress`,{max:t.size||1,value:n,"aria-label":L(`file.progress`,{file:s})})]}),i?c(`div`,{class:`why`,role:`alert`,children:[c(`p`,{children:o(i)}),!da.includes(i.status??0)&&c(E,{onClick:()=>a.files?.retry(e),children:L(`file.again`)}),c(E,{bare:!0,onClick:l,children:L(`talk.throwAway`)})]}):c(`span`,{class:`at`,children:t.size>0&&L(`file.sent`,{sent:w(n),all:w(t.size)})})]})}
function no({model:e,onEdit:t,explain:n=y,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return c(`div`,{class:`pending`,id:a,role:`group`,"aria-label":L(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return c(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[c(`div`,{class:`what`,...s?{tabIndex:0}:{},children:c(`p`,{class:`text`,dir:`auto`,children:c(U,{text:a.frame.content?I(o,a.frame.content):o})})}),s?c(ro,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):c(`span`,{class:`at state`,children:[c(T,{size:`small`}),L(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function ro({entry:e,reason:t,model:n,onEdit:r}){return c(`div`,{class:`why`,role:`alert`,children:[c(`p`,{children:t}),e.frame.text!==void 0&&c(E,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:L(`talk.takeBack`)}),c(E,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:L(`talk.throwAway`)})]})}
function io({model:e}){return c(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return c(`div`,{class:`message theirs last ${r?.role??``}`,children:[c(at,{name:r?.nick??``,highlighted:r?.role!==`customer`}),c(`div`,{class:`what`,children:[c(`div`,{class:n?`author`:`unseen`,children:L(`talk.typing`,{name:J(r)})}),n?c(`span`,{class:`preview`,dir:`auto`,children:n}):c(`span`,{class:`dots`,"aria-hidden":`true`,children:[c(`i`,{}),c(`i`,{}),c(`i`,{})]})]})]},t)})})}
function ao({label:e,by:t,model:n}){return e?c(`p`,{class:`author`,children:e}):c(`span`,{class:`unseen`,children:[n.isMine(t)?L(`talk.you`):J(n.parties.value.get(t??0)),`: `]})}
var oo=/^(📎 [^\n]*|[^\n]*(\n>[^\n]*)+)$/
,so=`↩ `
,co=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function lo({text:e}){let t=e=>c(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>c(`td`,{children:c(U,{text:e})},t))})
;return c(`div`,{class:`text`,dir:`auto`,children:e.split(co).map((e,n)=>n%2==1&&/\S\t/.test(e)?c(`table`,{children:c(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):c(U,{text:e},n))})}
function uo({event:e,model:t,original:n,shown:r=e.text}){var i
;let a=n&&t.originals.value.get(e.seq)
,o=t.party(e.by)?.role
,s=e.by===void 0||o!==void 0&&o!==`customer`
,l=e.type===`message`&&e.email
,F=a?a.text:r||(l?`…`:``)
,d=t.events.peek()[0]
,[f,p]=s&&d?.type===`created`&&d.channel&&d.data[`customer.subject`]?function(e){let t=e.split(`

`)
,n=[]
;for(;oo.test(t.at(-1)??``);)n.unshift(...t.splice(-1));
return[t.join(`

`),n.join(`

`)]}(F):[F,``]
;return c(O,{children:[l&&!s?c(lo,{text:F}):c(W,{text:f,markdown:s}),((i=p)?i.split(`

`):[]).map(e=>{let[t=``,...n]=e.split(`
`)
,r=t.startsWith(so)
,i=n.map(e=>e.replace(/^> ?/,``)).join(`
`)
;return{heading:t.slice(r?2:0),text:i,markdown:r}}).map(({heading:e,...t},n)=>c(`div`,{class:`forwarded`,children:[c(W,{text:e,markdown:!1}),t.text&&c(W,{...t})]},n)),a&&c(`p`,{class:`original`,children:n(a.until)})]})}
var es=({at:e})=>c(`time`,{dateTime:e,title:S(e),children:p(e)})
;function ts({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:l}=e
;if(r!==null)return c(rs,{event:o,to:r,model:t,original:a});let F=t.parties.value.get(o.by??0)
,d=o.type===`message`?o.content:void 0
,f=o.type===`message`&&c(ci,{event:o,model:t,customer:n})
,p=!F||F.role===`bot`||F.role===`flow`
,m=s?`mine`:`theirs ${!F||F.role===`flow`?`system`:F.role}`
;return c(`div`,{class:`message ${m} ${l?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(l?c(at,{name:F?.nick??``,highlighted:!p,...p?{icon:et}:{}}):c(`span`,{class:`face none`})),c(`div`,{class:`what`,children:[c(ao,{label:i,by:o.by,model:t}),c(uo,{event:o,model:t,original:a,shown:d?I(o.text,d):sa(o)}),!n&&f]}),n&&f,c(`span`,{class:`at`,children:[s&&c(ns,{seq:o.seq,model:t}),c(es,{at:Y(o)})]})]})}
function ns({seq:e,model:t}){let n=t.read.value>=e
;return c(O,{children:[c(n?m:d,{size:`small`}),c(`span`,{class:`mark`,children:L(n?`talk.read`:`talk.sent`)})]})}
function rs({event:e,to:t,...n}){return c(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[c(tt,{}),c(`div`,{class:`what`,children:[c(`b`,{children:t}),c(uo,{event:e,...n})]}),c(`span`,{class:`at`,children:c(es,{at:Y(e)})})]})}
function is({event:e,model:t}){let{url:n}=e
;return c(`p`,{class:`event`,"data-seq":e.seq,children:[L(`talk.shared`,{name:t.isMine(e.by)?L(`talk.you`):J(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?c(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):c(`span`,{dir:`auto`,children:n})]})}
var as=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function os({event:e,model:t,isGone:n,whisper:r,author:i,isStaff:a,children:o}){let{name:s,bytes:l,mime:F,seq:d,by:f,at:m}=e
,h=t.isMine(f)
,K=j(!1)
,v=()=>t.files?.link(d,!0).then(({url:e})=>{K.value=!1,location.assign(`${e}?download=1`)
},()=>K.value=!0)
,y=as.includes(F)&&!!t.files&&!K.value
;return c(`div`,{class:`message shared last ${r?`whisper`:h?`mine`:`theirs ${t.party(f)?.role??``}`}`,"data-seq":d,"data-id":e.id,children:[r&&c(tt,{}),!r&&!h&&c(at,{name:t.party(f)?.nick??``,highlighted:!0}),c(`div`,{class:`what ${y&&!n?`picture`:`file`}`,children:[r?c(`b`,{children:r}):c(ao,{label:i,by:f,model:t}),n?c(`p`,{class:`soft`,children:L(`file.gone`,{file:D(s)})}):y?c(ss,{seq:d,name:s,model:t,onError:()=>K.value=!0}):c(`button`,{type:`button`,class:`open`,onClick:v,disabled:!t.files,children:[c(g,{size:`large`}),c(`span`,{class:`cut`,dir:`auto`,children:s}),c(`span`,{class:`soft`,children:w(l)}),t.files&&c(te,{}),t.files&&c(`span`,{class:`unseen`,children:L(`file.save`)})]}),o,K.value&&!n&&c(`p`,{class:`trouble`,children:L(`file.trouble`)})]}),c(`span`,{class:`at`,children:[h&&!r&&!n&&c(ns,{seq:d,model:t}),c(`time`,{dateTime:m,title:S(m),children:p(m)}),!n&&t.files?.through===``&&(h||a)&&c(cs,{seq:d,name:s,model:t})]})]})}
function ss({seq:e,name:t,model:n,onError:r}){let i=j(``)
,a=j(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;N(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,l=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return c(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:l,onFocus:l,"aria-label":L(`file.open`,{file:D(t)}),children:c(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function cs({seq:e,name:t,model:n}){let r=j(!1)
,i=()=>r.value=!1
;return c(O,{children:[c(E,{bare:!0,small:!0,iconLabel:L(`file.options`,{file:D(t)}),icon:rn,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&c(E,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:L(`file.sure`)})]})}
var ls=e(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(ls.value).getDate()&&(ls.value=Date.now())
},3e4);
function us({at:e}){return c(`p`,{class:`day`,children:ut(e,ls.value)})}
var X=e=>`e${e.seq}`
;function ds(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=ec(s,t,n,a)
;e&&(o&&x(Y(o),Y(s))===0||i.push({kind:`day`,key:`d${s.seq}`,at:Y(s)}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),tc(i.at(-1),e),i.push(e),o=s)
}return i}
function ec(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:X(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:X(e),event:e};if(e.type===`notice`&&e.kind===`file`&&(e.here||r.has(e.seq)))return{kind:`file`,key:X(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:X(e),event:e,text:i}}
function tc(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Z=120
,nc=80
;function rc({model:e,events:t=e.events,Row:n=ic,fold:r=e=>e,limit:i,describe:a=ui,whisper:o,author:s,original:l,customer:F,unread:d,pinned:f=0,id:p,before:m,children:h}){let g=M(null)
,K=M(!0)
,v=M(0)
,y=M(0)
,b=j(Z)
,x=k(()=>ie(()=>(e.parties.value,r(ds(t.value,{model:e,describe:t=>a(t,e),unread:d})))),[e,t,a,d])
,ee=k(()=>ie(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,S=x.value.slice(-b.value-f)
,C=S.length<x.value.length
,w=()=>{let{current:e}=g
;e&&K.current&&!f&&(e.scrollTop=Math.max(e.scrollTop,i?.(e)??e.scrollHeight))
}
,T=()=>{let{current:e}=g
;e&&C&&(y.current=e.scrollHeight-e.scrollTop,b.value+=Z)
}
;return A(()=>{g.current&&y.current&&(g.current.scrollTop=g.current.scrollHeight-y.current),y.current=0
},[b.value]),A(()=>{ee&&(K.current=!0)
},[ee]),A(w),A(()=>void ir(),[]),N(()=>{let{current:e}=g
;if(!e)return;let t=new ResizeObserver(w)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[f]),c(`section`,{class:`roll`,ref:g,onScroll:()=>{let{current:e}=g
;if(!e)return;let t=e.scrollTop<v.current
;v.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<nc
;K.current=n||K.current&&!t,e.scrollTop<nc?T():K.current&&b.value>Z&&(b.value=Z)
},tabIndex:0,role:`group`,"aria-label":L(`talk.messages`),children:c(`div`,{class:s?`flow authored`:`flow`,children:[C&&c(`button`,{type:`button`,class:`button bare earlier`,onClick:T,children:L(`talk.earlier`)}),!C&&m,c(`div`,{class:`log`,id:p,role:`log`,"aria-label":L(`talk.messages`),"aria-relevant":`additions`,children:S.map(t=>c(n,{row:t,model:e,whisper:o,author:s,original:l,customer:F},t.key))}),h]})})}
function ic({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return c(us,{at:e.at});case`new`:return c(`p`,{class:`fresh`,children:L(`talk.new`)});case`line`:return c(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return c(is,{event:e.event,model:t});case`file`:return c(os,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return c(ts,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var ac=(e,t)=>{if(e.type===`joined`&&e.party.audience!==`all`)return o(`event.joinedHidden`,{name:J(e.party)});switch(e.type){case`queued`:return o(`event.queued`,{queue:e.queue});case`offered`:return o(`event.offered`,{agent:e.agent});case`assigned`:return o(`event.assigned`,{agent:e.agent});case`concluded`:return o(`event.concluded`,{agent:e.agent});case`transferred`:return o(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return o(`event.disposition`,{code:e.code});case`data`:return o(`event.data`,{data:sc(e.set)});case`idle_alert`:return o(`event.idle`);case`stopped`:return o(`event.stopped`);default:return e.type,ui(e,t)}}
;function oc(e){let t=it(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?o(`event.customerData`,{name:D(t)}):t}
var sc=(e={})=>Object.entries(e).map(([e,t])=>`${oc(e)} = ${D(String(t))}`).join(`, `)
,cc=e=>o(`talk.original`,{time:p(e)})
;function lc(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?D(e.by_staff?C(r):r):J(n)
;return e.type===`note`?n||r?o(`event.toColleagues`,{name:i}):o(`event.note`):typeof e.audience==`object`?o(`event.toOne`,{name:i,only:J(t.party(e.audience.only))}):e.audience===`staff`?o(`event.toColleagues`,{name:i}):e.audience===`supervisors`?o(`event.toSupervisors`,{name:i}):null}
function uc([e]){return e?.type===`created`&&e.data?.[`import.source`]?e.data:void 0}
var dc=[`tags`,`set`,`mention`,`assign`,`queue`,`say`,`dismiss`,`limit`]
;function el({seq:e,at:t},n){let r=n.events.peek().filter(t=>t.seq<e)
,i=r.findLast(({type:e})=>e===`parked`)
;return i?.type===`parked`&&Date.parse(i.due)<=Date.parse(t)?`due`:r.some(e=>e.at===t&&(e.type===`delivery_recorded`?e.outcome===`failed`:e.type===`delivery_status`&&e.status===`failed`))?`failed`:`related`}
function tl(e,t){if(e.type===`data`&&`system.returned_wait`in e.set)return o(`event.waitsAgain`);if(e.type===`assigned`&&e.via)return o(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:C(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&il(e,t))||e.type===`joined`&&al(e.party,t)||e.type===`left`&&al(t.party(e.party),t))return null}
var nl=e=>D(`agent`in e?C(e.agent):P(e.queue))
;function Q({by:e,by_staff:t,by_integration:n},r){return D(r.party(e)?.nick||(t?C(t):n)||o(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var rl=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,il=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,al=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function ol(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:o(`event.relinked`):o(e.verified?`event.identifiedVerified`:`event.identified`)}
var sl={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function cl(e,t){let n=rl(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?o(`event.consultEnded`,{name:C(r.agent)}):null:o(sl[e.why]??`event.invitationCancelled`,{name:nl(n.target)})}
var ll=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
,ul=[`offered`,`assigned`]
,dl=(e,t)=>{if([`joined`,`left`,`closed`].includes(e.type)&&uc(t.events.peek()))return e.type===`closed`?o(`event.importedEnd`):null;let n=function(e,t){switch(e.type){case`identified`:return ol(e,t);case`consult_requested`:{let n=Q(e,t)
,r=o(`event.invited.${e.mode}`,{from:n,to:nl(e.target)})
;return e.note?`${r}: ${D(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return rl(e,t)?.mode===`consult`?o(`event.consultBegan`,{name:C(e.agent)}):null;case`consult_ended`:return cl(e,t);case`parked`:{let t=o(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:de(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${v(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:e.why===`due`?o(`event.unparked.${el(e,t)}`):o(e.why===`message`?`event.unparked.message`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?o(`event.assigned`,{agent:C(e.assignee)}):o(`event.inInbox`);case`seen`:return null;case`completing`:return o(e.outcome===`spam`?`event.completingSpam`:`event.completing`,{name:Q(e,t)});case`completion_canceled`:return e.by_staff?o(`event.undone`,{name:Q(e,t)}):o(`event.keptOpen`);case`linked`:return e.relation===`redirected`?null:o(`event.linked.${e.relation}`,{name:Q(e,t)});case`tags_changed`:{let t=[...e.added.map(e=>`+${f(e)}`),...e.removed.map(e=>`−${f(e)}`)]
;return o(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`rule_applied`:{let t=dc.filter(t=>e.skipped.includes(t)).map(e=>st(`event.skipped.${e}`))
;return st(t.length?`event.ruleSkipped`:`event.rule`,{title:D(e.title),skipped:t.join(`, `)})}case`action`:return e.step===`started`?null:a(e.action);case`reply_deadline_missed`:return o(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?o(`event.followedUp`):o(`event.followUpDismissed`,{name:Q(e,t)});default:return e.type,tl(e,t)}}(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?ee(e.set):e.type===`data`&&e.set?.[`system.knowledge`]?null:e.type===`data`&&Number(e.set?.[`system.returned_wait`])<Date.parse(e.at)?o(`event.waitReturned`):ul.includes(e.type)?null:ac(function(e,t){switch(e.type){case`queued`:return{...e,queue:P(e.queue)};case`offered`:case`assigned`:case`concluded`:return{...e,agent:C(e.agent)};case`transferred`:{let{to:n}=e
;return`step`in n?{...e,to:{step:ne(n.step,ll(t))}}:{...e,to:`agent`in n?{agent:C(n.agent)}:{queue:P(n.queue)}}}case`disposition`:return{...e,code:tn(e.code)};default:return e}}(e,t),t):n}
;function eu({events:e}){let[t]=e.peek()
;return o(t?.type===`created`&&t.forwarded_from?`role.recipient`:`role.customer`)}
function tu({by:e,by_staff:t,by_integration:n},r){let i=r.parties.value.get(e??0)
,a=i?.role??(t?`agent`:n?`integration`:`flow`)
,s=i?.nick||(t?C(t):n)
,c=a!==`flow`&&(a!==`customer`||ue(s))
,l=a===`customer`?eu(r):o(`role.${a}`)
;return[c&&s&&D(s),l].filter(Boolean).join(` · `)}
async function nu(e,t=``){return(await h(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var ru=(e,t)=>new K({session:e,store:new oe(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===er.peek()?.agent,token:()=>er.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function iu(e,t=``){let n=await nu(e,t)
,r=ru(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var au=12
;function ou({label:e,addLabel:t,tags:n,available:r,onChange:a,onCreate:l,id:d}){let p=j(``)
,m=r.filter(e=>!n.includes(e)).map(e=>({value:e,label:f(e)}))
,h=a&&(m.length>0||l)
;if(n.length===0&&!h)return null;let g=s(m,p.value).slice(0,au)
,K=r.map(e=>({value:e,label:f(e)}))
,v=l&&!i(K,p.value.trim())?p.value.trim():``
,y=(e,t)=>{(e||v)&&(t.closest(`[popover]`)?.hidePopover(),p.value=``,e?a?.({add:[e]}):l?.(v))
}
;return c(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[n.map(e=>c(`span`,{class:`chip`,children:[f(e),a&&c(`button`,{type:`button`,"aria-label":o(`tags.remove`,{tag:f(e)}),onClick:()=>a({remove:[e]}),children:c(u,{size:`small`})})]},e)),h&&c(F,{...d?{id:d}:{},label:t,icon:ae,worded:!0,children:[c(`input`,{class:`field`,"aria-label":o(`tags.find`),placeholder:o(`tags.find`),value:p.value,onInput:({currentTarget:e})=>p.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),y(s(m,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),g.map(({value:e,label:t})=>c(E,{bare:!0,small:!0,onClick:({currentTarget:t})=>y(e,t),children:t},e)),v&&c(E,{bare:!0,small:!0,onClick:({currentTarget:e})=>y(void 0,e),children:o(`tags.create`,{tag:v})}),g.length===0&&!v&&c(`p`,{class:`soft`,children:o(`choose.none`)})]})]})}
export{si as A,ca as C,oa as D,sa as E,or as F,z as I,en as L,W as M,sr as N,ra as O,ir as P,I as R,ua as S,ia as T,os as _,tu as a,no as b,Q as c,oc as d,cc as f,ds as g,ic as h,ru as i,U as j,J as k,nl as l,rc as m,nu as n,eu as o,lc as p,iu as r,dl as s,ou as t,uc as u,lo as v,Y as w,eo as x,io as y,t as z};