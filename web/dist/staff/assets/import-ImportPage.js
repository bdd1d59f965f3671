import{$r as e,Dr as t,En as n,Et as r,Gr as i,Tt as a,Ur as o,Ut as s,Wr as c,Xn as l,Yr as u,_r as d,_t as f,a as p,ai as m,br as h,dt as g,ei as _,li as v,nr as y,o as b,ti as x,ui as S,wr as C,xr as w}from"./shared.js";import{k as T,lt as E,w as D}from"./words.js";import{t as O}from"./Notice.js";import{t as k}from"./Sheet.js";import"./NewEntry.js";var A={kind:`What to import`,"kind.agents":`Agents`,"kind.contacts":`Contacts`,"kind.responses":`Standard responses`,intro:`An import adds and updates entries. It deletes none, and an empty cell changes nothing. You see a preview first.`,file:`CSV or Excel file`,sheet:`Sheet`,"file.hint":`up to 10 MB and 50,000 rows`,"file.tooLarge":`The file is larger than 10 MB. Split it into several files.`,"file.unreadable":`The file cannot be read. Choose it again.`,template:`Download a template`,reading:`Reading the file…`,format:`Format`,"format.found":`The header is in row {row}. Separator: {separator}`,"format.header":`The header is in row {row}.`,"format.tab":`tab`,encoding:`Encoding`,"encoding.guessed":`This file does not say how it is encoded. If these values look wrong, select another encoding.`,"encoding.samples":`Sample values:`,unit:`Unit of new entries without one`,passwords:`Passwords`,"passwords.temporary":`Temporary passwords for new agents`,"passwords.single_sign_on":`None; new agents use single sign-on`,"passwords.reset":`Also replace unused temporary passwords`,columns:`Columns`,"columns.ignored":{one:`{count} column is ignored.`,other:`{count} columns are ignored.`},column:`Column`,"column.header":`Header`,"column.sample":`First value`,"column.field":`Import as`,"column.fieldOf":`Import column {letter} as`,"column.ignore":`Ignore`,preview:`Preview`,"preview.empty":`No rows to show.`,show:`Show`,"show.all":`All rows`,row:`Row`,status:`Status`,"status.new":`New`,"status.changed":`Changed`,"status.unchanged":`Unchanged`,"status.invalid":`Invalid`,counts:`{new} new, {changed} changed, {unchanged} unchanged, {invalid} invalid`,changes:`Changes: {fields}`,"problem.column":`Column {letter} ({field}):`,"problem.letter":`Column {letter}:`,"pages.position":`{from}–{to} of {count}`,"pages.previous":`Previous`,"pages.next":`Next`,skip:{one:`Skip the invalid row`,other:`Skip the {count} invalid rows`},"skip.needed":`Correct the invalid rows and choose the file again, or skip them.`,apply:{one:`Import {count} row`,other:`Import {count} rows`},progress:`Importing… {done} of {count} rows`,"progress.retrying":`The server is not responding. Retrying; keep this page open.`,outdated:`Somebody has made a change since the preview. Check the new preview, and import again.`,done:{one:`{count} row was imported.`,other:`{count} rows were imported.`},"done.version":`They are in version {version}.`,"done.rejected":`Rows that were not imported`,"done.passwords":{one:`{count} agent has a temporary password. Download it now; it is not shown again.`,other:`{count} agents have temporary passwords. Download them now; they are not shown again.`},"done.download":`Download the passwords`,again:`Import another file`,"field.name":`Name`,"field.nick":`Display name`,"field.units":`Units`,"field.unit":`Unit`,"field.roles":`Roles`,"field.queues":`Queues`,"field.capacity":`Capacity`,"field.skills":`Skills`,"field.resume_allowance":`Resume allowance`,"field.password":`Password`,"field.role.":`Role: {name}`,"field.queue.":`Queue: {name}`,"field.skill.":`Skill: {name}`,"field.customer":`Customer number`,"field.email":`Email`,"field.phone":`Phone`,"field.mobile":`Mobile`,"field.first_name":`First name`,"field.last_name":`Last name`,"field.middle_name":`Middle name`,"field.display_name":`Display name`,"field.company":`Company`,"field.status":`Status`,"field.suspended":`Suspended`,"field.teams":`Teams`,"field.email.":`Email {name}`,"field.phone.":`Phone {name}`,"field.attribute.":`Attribute: {name}`,"field.add_tags":`Add tags`,"field.remove_tags":`Remove tags`,"field.assign_queue":`Assign to queue`,"field.assign_agent":`Assign to agent`,"field.then":`Then (complete or snooze)`,"field.snooze_hours":`Snooze for hours`,"field.shortcut":`Shortcut`,"field.category":`Category`,"field.text":`Text`,"field.text.":`Text ({name})`,"cause.required":`{message}`,"cause.scientific_notation":`{message}`,"cause.decimal_number":`{message}`,"cause.formula_error":`{message}`,"cause.wrong_encoding":`{message}`,"cause.lost_characters":`{message}`,"cause.not_a_number":`{message}`,"cause.not_a_boolean":`{message}`,"cause.not_a_skill":`{message}`,"cause.line_break":`{message}`,"cause.extra_cells":`{message}`,"cause.stray_quote":`{message}`,"cause.not_data":`{message}`,"cause.duplicate":`{message}`,"cause.several_contacts":`{message}`,"cause.unknown_name":`{message}`,"cause.invalid":`{message}`}
,j=c(A,{de:()=>o(()=>import(`./import-de.js`),[],import.meta.url)})
,M=e=>e in A
;function N(e){let t=e.indexOf(`.`)+1
,n=`field.${t?e.slice(0,t):e}`
;return M(n)?j(n,{name:e.slice(t)}):e}
var P={agents:{name:`ann.lee`,nick:`Ann`,units:``,roles:`agent`,queues:``,capacity:`3`,skills:``},contacts:{customer:`C-1001`,email:`ann.lee@example.com`,phone:`+44 20 7946 0018`,first_name:`Ann`,last_name:`Lee`},responses:{name:`greeting`,shortcut:`hi`,category:`general`,"text.en":`Hello!`,"text.de":`Guten Tag!`}}
,F=e=>!(D.value&&/^units?$/.test(e))
,I=[[`utf-8`,`UTF-8`],[`windows-1252`,`Windows-1252 (ä, é, ñ)`],[`macintosh`,`Macintosh (ä, é, ñ)`],[`ibm850`,`MS-DOS 850 (ä, é, ñ)`],[`windows-1250`,`Windows-1250 (č, ł, ő)`],[`windows-1257`,`Windows-1257 (ā, ė, ų)`],[`windows-1254`,`Windows-1254 (ğ, ı, ş)`],[`windows-1251`,`Windows-1251 (Кириллица)`],[`windows-1253`,`Windows-1253 (Ελληνικά)`],[`windows-1255`,`Windows-1255 (עברית)`],[`windows-1256`,`Windows-1256 (العربية)`],[`windows-1258`,`Windows-1258 (Tiếng Việt)`],[`windows-874`,`Windows-874 (ไทย)`],[`shift_jis`,`Shift JIS (日本語)`],[`gbk`,`GBK (简体中文)`],[`big5`,`Big5 (繁體中文)`],[`euc-kr`,`EUC-KR (한국어)`],[`utf-16le`,`UTF-16 LE`],[`utf-16be`,`UTF-16 BE`]]
,L=[`temporary`,`single_sign_on`,`reset`]
;function R({job:e,preview:t}){let a=e.choices.value
,o=L.filter(e=>e!==`single_sign_on`||t.single_sign_on)
,s=t.sheet===void 0
,c=t.separator===`	`?j(`format.tab`):`"${t.separator}"`
;return n(`section`,{"aria-labelledby":`import-format`,children:[n(`h2`,{id:`import-format`,children:j(`format`)}),n(`p`,{class:`soft`,children:j(s?`format.found`:`format.header`,{row:t.header_row,separator:c})}),n(`div`,{class:`admin-toolbar`,children:[s&&n(r,{label:j(`encoding`),choices:I.map(([e,t])=>({value:e,label:t})),value:e.isReading.value?a.encoding??t.encoding:t.encoding,onChange:t=>e.choose({encoding:t.currentTarget.value})}),e.kind!==`responses`&&t.units.length>1&&n(r,{label:j(`unit`),choices:t.units.map(e=>({value:e,label:e})),value:a.unit??t.unit,onChange:t=>e.choose({unit:t.currentTarget.value})}),e.kind===`agents`&&n(r,{label:j(`passwords`),choices:o.map(e=>({value:e,label:j(`passwords.${e}`)})),value:a.passwords,onChange:t=>e.choose({passwords:t.currentTarget.value})})]}),s&&t.samples.length>0&&n(O,{kind:t.encoding_guessed?`warning`:`info`,children:[t.encoding_guessed&&n(`p`,{children:j(`encoding.guessed`)}),n(`p`,{children:[j(`encoding.samples`),` `,n(`b`,{children:t.samples.map(i).join(` · `)})]})]})]})}
function z({header:e,field:t},{fields:n,columns:r}){let i=[...e.replace(/^attribute?[.:]/i,``)].slice(0,64).join(``).trim()
,a=e=>{if(e===`attribute.`)return i;if(e===`email.`||e===`phone.`){let n=r.map(t=>t.field?.startsWith(e)?Number(t.field.slice(e.length)):1)
;return t?.startsWith(e)?``:String(Math.max(...n)+1)}let n=i.toLowerCase()
;return(e===`text.`?/^[a-z]{2,3}(-[a-z0-9]+)*$/:/^[a-z0-9-]+$/).test(n)?n:``}
,o=n.filter(F).map(e=>e.endsWith(`.`)?a(e)&&e+a(e):e)
;return[...new Set([...o,t??``])].filter(Boolean)}
function B({job:e,preview:t}){let{columns:r}=e.choices.value
,a=t.columns.some(({sample:e})=>e)
,o=t.columns.filter(({sample:e})=>e||!a||t.errors.length>0)
,s=o.filter(({field:e})=>!e).length
;return n(`section`,{"aria-labelledby":`import-columns`,children:[n(`h2`,{id:`import-columns`,children:j(`columns`)}),s>0&&n(O,{kind:`warning`,children:j(`columns.ignored`,{count:s})}),n(`table`,{class:`admin-table import-columns`,children:[n(`thead`,{children:n(`tr`,{children:[n(`th`,{scope:`col`,children:j(`column`)}),n(`th`,{scope:`col`,children:j(`column.header`)}),n(`th`,{scope:`col`,children:j(`column.sample`)}),n(`th`,{scope:`col`,children:j(`column.field`)})]})}),n(`tbody`,{children:o.map(a=>n(`tr`,{children:[n(`th`,{scope:`row`,children:a.letter}),n(`td`,{children:i(a.header)}),n(`td`,{class:`soft`,children:i(a.sample)}),n(`td`,{children:n(`select`,{class:`field`,"aria-label":j(`column.fieldOf`,{letter:a.letter}),value:r[a.letter]??a.field??``,onChange:t=>e.choose({columns:{...r,[a.letter]:t.currentTarget.value}}),children:[n(`option`,{value:``,children:j(`column.ignore`)}),z(a,t).map(e=>n(`option`,{value:e,children:N(e)},e))]})})]},a.letter))})]})]})}
var V=[`agents`,`contacts`,`responses`]
,H=10<<20
,U=500
,W=3e5
,G=class{constructor(t){this.choices=x({passwords:`temporary`,columns:{}}),this.preview=x(null),this.sheets=x([]),this.isReading=x(!1),this.skipsInvalid=x(!1),this.error=x(``),this.progress=x(null),this.isRetrying=x(!1),this.result=x(null),this.hasSavedPasswords=x(!1),this.rows=e(()=>this.preview.value?.rows.filter(({status:e})=>e===`new`||e===`changed`)??[]),this.isBlocked=e(()=>(this.preview.value?.counts.invalid??0)>0&&!this.skipsInvalid.value),this.isUnfinished=e(()=>this.progress.value!==null||!!this.result.value?.passwords.length&&!this.hasSavedPasswords.value),this.file=null,this.generation=0,this.key=C(),this.kind=t
}
async open(e){this.generation+=1,this.preview.value=null,this.sheets.value=[],this.isReading.value=!1,this.choices.value={passwords:this.choices.peek().passwords,columns:{}};
let t=e.size>H
,n=t?null:await e.arrayBuffer().catch(()=>null)
;if(this.file=n&&new Blob([n],{type:`application/octet-stream`}),this.file)return this.read();this.error.value=j(t?`file.tooLarge`:`file.unreadable`)
}
choose(e){return this.choices.value={...this.choices.peek(),...e},this.read()}
async read(){this.generation+=1;
let{generation:e,kind:t,file:n}=this
;if(!n)return;let{columns:r,...i}=this.choices.peek()
,a=Object.entries(r).map(([e,t])=>[`column.${e}`,t||` `])
,o={...i,...Object.fromEntries(a)}
;this.isReading.value=!0,this.error.value=``;
let s={token:y.peek()?.token??``,path:{kind:t},query:o,file:n,timeoutMs:W}
,c=await d(`POST /v1/admin/import/{kind}/preview`,s).catch(t=>(e===this.generation&&(this.error.value=q(t)),null))
;e===this.generation&&(this.preview.value=c?K(t,c):null,c&&(this.sheets.value=this.preview.value?.sheets??[]),this.isReading.value=!1,this.skipsInvalid.value=!1,this.key=C())
}
async apply(){let e=this.preview.peek()
;if(e&&this.progress.peek()===null){this.error.value=``;
try{let t=await this.send(e.version)
;this.result.value=t,this.kind===`agents`&&t.version&&T(t.version)
}catch(e){let t=e instanceof h&&e.code===`version_conflict`
;t&&await this.read(),this.error.value=t?j(`outdated`):q(e)
}finally{this.progress.value=null,this.isRetrying.value=!1
}}}
async send(e){let t=this.rows.peek().map(({row:e,values:t})=>({row:e,values:t}))
,n=this.kind===`contacts`?U:t.length
,r={imported:0,rejected:[],passwords:[]}
;for(let i=0
;i<t.length;i+=n){this.progress.value=i;
let a={path:{kind:this.kind},header:{"If-Match":String(e),"Idempotency-Key":`${this.key}-${i}`},body:{rows:t.slice(i,i+n),passwords:this.choices.peek().passwords},timeoutMs:W}
,o=await w(()=>l(`POST /v1/admin/import/{kind}/apply`,a),()=>this.isRetrying.value=!0)
;this.isRetrying.value=!1,r={...o,imported:r.imported+o.imported,rejected:[...r.rejected,...o.rejected]}
}return r}
}
;function K(e,t){if(e!==`agents`)return t;let n=t.rows.map(e=>e.status===`new`?{...e,values:{capacity:`3`,...e.values}}:e)
;return{...t,rows:n}}
var q=e=>e instanceof h&&!e.retryable&&e.status!==401?f(e.message):g(e)
,J=50
;function Y({column:e,field:n,cause:r,value:i,message:a}){let o=n?N(n):``
;return`${e?j(o?`problem.column`:`problem.letter`,{letter:e,field:o}):o&&`${o}:`} ${j(`cause.${r}`,{value:i,message:t(f(a))})}`.trim()}
function X({rows:e,order:t,label:r}){let i=u(0)
,o=Math.min(i.value,Math.max(0,Math.ceil(e.length/J)-1))*J
,s=e.slice(o,o+J)
,c=[...new Set([...t,...s.flatMap(({values:e})=>Object.keys(e)).filter(F)])]
,l=e=>i.value=Math.max(0,o/J+e)
;return e.length===0?n(`p`,{class:`soft`,children:j(`preview.empty`)}):n(S,{children:[n(`section`,{class:`import-rows`,tabIndex:0,"aria-label":r,children:n(`table`,{class:`admin-table`,children:[n(`thead`,{children:n(`tr`,{children:[n(`th`,{scope:`col`,children:j(`row`)}),n(`th`,{scope:`col`,children:j(`status`)}),c.map(e=>n(`th`,{scope:`col`,children:N(e)},e))]})}),n(`tbody`,{children:s.map(({row:e,status:t,values:r,changed:i,problems:a})=>n(`tr`,{class:t,children:[n(`th`,{scope:`row`,children:e}),n(`td`,{class:`import-status`,children:[n(`b`,{children:j(`status.${t}`)}),t===`changed`&&n(`p`,{class:`soft`,children:j(`changes`,{fields:i.map(N).join(`, `)})}),a.map(e=>n(`p`,{children:Y(e)},Y(e)))]}),c.map(e=>n(`td`,{children:n(`bdi`,{children:/^(email|phone|mobile)/.test(e)?r[e]?.replaceAll(` ::: `,`, `):r[e]})},e))]},e))})]})}),e.length>J&&n(`div`,{class:`import-pages`,children:[n(a,{small:!0,"aria-disabled":o===0,onClick:()=>l(-1),children:j(`pages.previous`)}),n(`span`,{role:`status`,children:j(`pages.position`,{from:o+1,to:o+s.length,count:e.length})}),n(a,{small:!0,"aria-disabled":o+J>=e.length,onClick:()=>l(1),children:j(`pages.next`)})]})]})}
var Z=[`new`,`changed`,`unchanged`,`invalid`]
,Q=x(new G(`agents`))
,$=y.peek()?.agent
;_(()=>{let e=y.value?.agent??$
;e!==$&&(Q.value=new G(`agents`)),$=e
}),addEventListener(`beforeunload`,e=>Q.peek().isUnfinished.peek()&&e.preventDefault());
function ee(){let e=Q.value
,[t,r]=[e.preview.value,e.result.value]
;return n(k,{title:E(`page.import`),class:`import`,children:r?n(ie,{job:e,result:r}):n(S,{children:[n(`fieldset`,{disabled:e.progress.value!==null,children:[n(te,{job:e}),t&&n(R,{job:e,preview:t}),t&&n(B,{job:e,preview:t})]}),t&&n(ne,{job:e,preview:t}),e.error.value&&n(O,{kind:`error`,children:e.error.value}),t&&t.errors.length===0&&n(re,{job:e,invalid:t.counts.invalid})]})})}
function te({job:e}){let t=Object.fromEntries(Object.entries(P[e.kind]).filter(([e])=>F(e)))
,i=e.preview.value?.counts
;return n(`section`,{children:[n(`p`,{children:j(`intro`)}),n(`div`,{class:`admin-toolbar`,children:[n(r,{label:j(`kind`),choices:V.map(e=>({value:e,label:j(`kind.${e}`)})),value:e.kind,onChange:e=>Q.value=new G(e.currentTarget.value)}),n(r,{type:`file`,label:j(`file`),hint:j(`file.hint`),onClick:e=>e.currentTarget.value=``,onChange:({currentTarget:{files:t}})=>t?.[0]&&e.open(t[0])},e.kind),e.sheets.value.length>1&&n(r,{label:j(`sheet`),choices:e.sheets.value.map(e=>({value:e,label:e})),value:e.choices.value.sheet??e.preview.value?.sheet??``,onChange:t=>e.choose({sheet:t.currentTarget.value,columns:{}})}),n(a,{icon:s,onClick:()=>p(`${e.kind}.csv`,[Object.keys(t).map(N),Object.values(t)]),children:j(`template`)})]}),n(`p`,{role:`status`,class:`import-counts`,children:e.isReading.value?j(`reading`):i&&j(`counts`,i)})]})}
function ne({job:e,preview:i}){let a=u(null)
,o=a.value??(i.counts.invalid>0?`invalid`:``)
;return n(`section`,{"aria-labelledby":`import-preview`,"aria-busy":e.isReading.value,children:[n(`h2`,{id:`import-preview`,children:j(`preview`)}),i.errors.map(e=>n(O,{kind:`error`,children:t(f(e))},e)),i.warnings.map(e=>n(O,{kind:`warning`,children:t(f(e))},e)),n(`div`,{class:`admin-toolbar`,children:n(r,{label:j(`show`),emptyLabel:`${j(`show.all`)} (${i.rows.length})`,choices:Z.map(e=>({value:e,label:`${j(`status.${e}`)} (${i.counts[e]})`})),value:o,onChange:e=>a.value=e.currentTarget.value})}),n(X,{label:j(`kind.${e.kind}`),rows:o?i.rows.filter(({status:e})=>e===o):i.rows,order:i.columns.flatMap(({field:e,sample:t})=>e&&t?e:[])},o)]})}
function re({job:e,invalid:t}){let[r,i]=[e.progress.value,e.rows.value.length]
;return r===null?n(`section`,{children:[t>0&&n(`label`,{class:`import-skip`,children:[n(`input`,{type:`checkbox`,checked:e.skipsInvalid.value,onChange:t=>e.skipsInvalid.value=t.currentTarget.checked}),j(`skip`,{count:t})]}),n(`div`,{class:`import-pages`,children:[n(a,{primary:!0,disabled:i===0||e.isBlocked.value||e.isReading.value,onClick:()=>e.apply(),children:j(`apply`,{count:i})}),e.isBlocked.value&&n(`span`,{class:`soft`,children:j(`skip.needed`)})]})]}):n(`section`,{children:[n(`progress`,{"aria-labelledby":`import-progress`,max:i,...e.kind===`contacts`?{value:r}:{}}),n(`p`,{id:`import-progress`,role:`status`,children:e.isRetrying.value?j(`progress.retrying`):j(`progress`,{done:r,count:i})})]})}
function ie({job:e,result:t}){let{imported:r,version:i,passwords:o,rejected:c}=t
,l=m(null)
;return v(()=>l.current?.focus(),[]),n(`section`,{children:[n(`h2`,{ref:l,tabIndex:-1,children:j(`done`,{count:r})}),i!==void 0&&n(`p`,{children:j(`done.version`,{version:String(i)})}),o.length>0&&n(O,{kind:`warning`,children:j(`done.passwords`,{count:o.length})}),c.length>0&&n(`h3`,{children:j(`done.rejected`)}),c.length>0&&n(X,{rows:c,order:[],label:j(`done.rejected`)}),n(`div`,{class:`admin-toolbar`,children:[o.length>0&&n(a,{primary:!0,icon:s,onClick:()=>{b(o),e.hasSavedPasswords.value=!0
},children:j(`done.download`)}),n(a,{disabled:e.isUnfinished.value,onClick:()=>Q.value=new G(e.kind),children:j(`again`)})]})]})}
export{ee as default};